# The second step throws on all three attempts.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, retry: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  throws-until-the-limit:
    faults:
      - {poison: order/archive}

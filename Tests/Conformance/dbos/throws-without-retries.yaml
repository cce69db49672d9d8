# The second step throws, with the default of no retries.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  throws-without-retries:
    faults:
      - {poison: order/archive}

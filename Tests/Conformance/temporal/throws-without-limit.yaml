# The second activity always throws, with the default retry policy.
horizon: 15s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 4s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  throws-without-limit:
    faults:
      - {poison: order/archive}

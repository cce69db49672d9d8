# An activity takes longer than its timeout, once.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  activity-slow-once:
    faults:
      - {slow: order, by: 5s, for: 1s}

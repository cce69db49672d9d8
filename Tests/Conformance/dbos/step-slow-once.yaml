# A blocking step takes longer than its timeout, once.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 2s, retry: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  step-slow-once:
    faults:
      - {slow: order, by: 5s, for: 1s}

# A blocking step takes longer than its timeout, once.
#| exploratory: true
#| limit:
#|   model: []
#|   because: >-
#|     With `attempts: worker`, `timeout` limits calls only. DBOS has no step timeout unless one is set.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 2s, retry: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  step-slow-once:
    faults:
      - {slow: order, by: 5s, for: 1s}

# With one attempt, the worker is killed in the code of the workflow, between two activities.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 4s, retry: 0, do: [{effect: mail}, {effect: archive}]}
scenarios:
  crash-between-steps-uses-no-attempt:
    faults:
      - {crash: order, after: mail}

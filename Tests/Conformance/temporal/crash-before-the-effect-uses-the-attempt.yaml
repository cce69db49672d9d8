# With one attempt, the worker is killed in the second activity before its effect.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 0, do: [{effect: mail}, {effect: archive}]}
scenarios:
  crash-before-the-effect-uses-the-attempt:
    faults:
      - {crash: order, before: archive}

# With one attempt, the worker is killed after the effect.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 0, do: [{effect: mail}, {effect: archive}]}
scenarios:
  crash-uses-the-attempt:
    faults:
      - {crash: order, during: mail}

# The worker is killed after a step is recorded.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  killed-between-steps:
    faults:
      - {crash: order, after: mail}

# Two executors have ids of their own. The idle one restarts while the other is in a step.
#| exploratory: true
#| limit:
#|   model: [DUP]
#|   because: >-
#|     The model does not know which instance has a run, so the crash of any one interrupts it.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, do: [{call: bank}, {effect: archive}]}
  bank: {latency: 10s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  idle-executor-restarts:
    faults:
      - {crash: order/2, at: 1s}

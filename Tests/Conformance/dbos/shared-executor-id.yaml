# Two processes have the default executor id. One restarts while the other is in a step.
#| exploratory: true
#| real: {default_executor_id: true}
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, do: [{call: bank}, {effect: archive}]}
  bank: {latency: 10s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  shared-executor-id:
    faults:
      - {crash: order/2, at: 1s}

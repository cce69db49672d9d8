# The waits outlast the outage.
channels:
  repairs: {product: kafka_spring, backoff: 1s}
nodes:
  garage: {kind: client, do: [{publish: repairs}]}
  insurer: {trigger: repairs, do: [{call: registry}]}
  registry: {do: [{effect: refund}]}
scenarios:
  registry-off-for-10s:
    faults: [{down: registry, at: 0s, for: 10s}]
    outcome: []

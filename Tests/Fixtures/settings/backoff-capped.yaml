# The waits are 10, 20 and 20 seconds.
channels:
  containers: {kind: queue, max_deliveries: 4, backoff: 10s, factor: 3, max_backoff: 20s}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, do: [{call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  registry-off-for-45s:
    faults: [{down: registry, at: 0s, for: 45s}]
    outcome: []
  registry-off-for-55s:
    faults: [{down: registry, at: 0s, for: 55s}]
    outcome: [LOST]

# Five at once finish within the lease.
channels:
  containers: {kind: queue, max_deliveries: 1}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: {containers: {concurrency: 5}}, latency: 20s, do: [{effect: permit}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: []

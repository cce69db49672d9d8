# The library renews the lease.
channels:
  stays: {product: pubsub, dlq: true}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, latency: 5m, instances: 2, do: [{effect: bill}]}
scenarios:
  calm:
    faults: []
    outcome: []
  one-hangs-for-30s:
    faults: [{pause: cashier/1, before: bill, for: 30s}]
    outcome: [DUP]

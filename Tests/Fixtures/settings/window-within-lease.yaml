# Window and work fit into the lease.
channels:
  stays: {product: sqs}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: {stays: {batch: 5, window: 5s}}, latency: 15s, do: [{effect: bill}]}
scenarios:
  calm:
    faults: []
    outcome: []

# Two records fit into the hold.
channels:
  stays: {product: kafka, partitions: 1}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: {stays: {batch: 2, commit: batch}}, latency: 80s, instances: 2, do: [{effect: bill}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: []

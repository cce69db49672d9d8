# A reader that refuses new work loses none.
channels:
  stays: {product: kafka, partitions: 1}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, instances: 2, do: [{effect: bill, key: case_id}]}
scenarios:
  one-off:
    load: {count: 5, every: 2s}
    faults: [{down: cashier/1, at: 1s, for: 10m}]
    outcome: []

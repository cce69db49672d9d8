# A failed record is overtaken.
expect: {ordered: [{stays: case_id}]}
channels:
  stays: {product: pulsar_shared, key: case_id}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, instances: 2, do: [{call: registry}]}
  registry: {do: [{effect: bill}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: cashier -> registry}]
    outcome: [OOO]

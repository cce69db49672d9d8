# A failure brings back later records of its own key only.
channels:
  stays: {product: pubsub_ordered, key: case_id}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: {stays: {batch: 3}}, do: [{call: registry}]}
  registry: {do: [{effect: bill}]}
scenarios:
  request-lost:
    load: {count: 3, every: 1ms}
    faults: [{drop: cashier -> registry}]
    outcome: []

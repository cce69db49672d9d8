# A failed record is overtaken.
expect: {ordered: [{repairs: case_id}]}
channels:
  repairs: {product: pubsub, key: case_id}
nodes:
  garage: {kind: client, do: [{publish: repairs}]}
  insurer: {trigger: repairs, instances: 2, do: [{call: registry}]}
  registry: {do: [{effect: refund}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: insurer -> registry}]
    outcome: [OOO]

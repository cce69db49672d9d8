# Nothing that was done comes again.
channels:
  containers: {product: kafka, partitions: 1}
nodes:
  port: {kind: client, do: [{publish: containers}]}
  customs: {trigger: {containers: {commit: record}}, instances: 3, do: [{effect: permit}]}
scenarios:
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: customs, before: permit, nth: 3}]
    outcome: []

# A failed record holds up its key.
expect: {ordered: [{containers: case_id}]}
channels:
  containers: {product: servicebus_sessions, key: case_id}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, instances: 2, do: [{call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: customs -> registry}]
    outcome: []

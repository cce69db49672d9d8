# Records behind a failed one overtake it.
expect: {ordered: [{containers: case_id}]}
channels:
  containers: {product: sqs_fifo, key: case_id}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: {containers: {partial: record}}, kind: function, do: [{call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: customs -> registry}]
    outcome: [OOO]

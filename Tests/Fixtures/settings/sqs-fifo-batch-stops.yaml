# The first failure ends the attempt, which keeps the order.
expect: {ordered: [{grades: case_id}]}
channels:
  grades: {product: sqs_fifo, key: case_id}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, kind: function, do: [{call: registry}]}
  registry: {do: [{effect: certificate}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: office -> registry}]
    outcome: []

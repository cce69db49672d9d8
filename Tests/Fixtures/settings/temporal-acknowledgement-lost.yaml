# The record returns after its run has ended.
channels:
  grades: {product: sqs}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, engine: temporal, do: [{effect: certificate}]}
scenarios:
  ack-lost:
    faults: [{drop: office -> grades}]
    outcome: [DUP]

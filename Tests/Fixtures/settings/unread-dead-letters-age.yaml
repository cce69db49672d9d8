# The dead letters keep a record for an hour from its first send.
channels:
  grades: {product: sqs, dlq: rejects}
  rejects: {product: sqs, retention: 1h}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, do: [{effect: certificate}]}
scenarios:
  always-fails:
    faults: [{poison: office/certificate}]
    outcome: [LOST]

# The lease runs while the batch is filled.
channels:
  grades: {product: sqs, dlq: true, max_deliveries: 2}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: {grades: {batch: 5, window: 20s}}, latency: 15s, do: [{effect: certificate}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, PARKED]

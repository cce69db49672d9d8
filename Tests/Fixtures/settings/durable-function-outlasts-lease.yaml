# Each delivery is a new run.
channels:
  repairs: {product: sqs, dlq: true, max_deliveries: 2}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, engine: lambda_durable, do: [{effect: refund}, {wait: 2m}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, PARKED]

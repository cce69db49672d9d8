# One running time covers all records of a batch.
channels:
  repairs: {product: sqs, dlq: true, max_deliveries: 2}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, kind: function, latency: 2s, max_runtime: 5s, serial: case_id, do: [{effect: refund}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: [DUP, PARKED]

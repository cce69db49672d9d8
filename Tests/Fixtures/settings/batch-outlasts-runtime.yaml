# One running time covers all records of a batch.
channels:
  harvests: {product: sqs, dlq: true, max_deliveries: 2}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, kind: function, latency: 2s, max_runtime: 5s, do: [{effect: payout}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: [DUP, PARKED]

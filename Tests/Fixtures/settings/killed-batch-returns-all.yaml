# A function that is stopped reports nothing, so that all of its batch returns.
channels:
  harvests: {product: sqs, dlq: true, max_deliveries: 3}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: {harvests: {partial: record, commit: batch}}, kind: function, latency: 2s, max_runtime: 5s, do: [{effect: payout}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: [DUP, PARKED]

# Five records of eight seconds outlast thirty.
channels:
  referrals: {product: sqs, dlq: true, max_deliveries: 2}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, kind: function, latency: 8s, instances: 2, do: [{effect: letter}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: [DUP, PARKED]

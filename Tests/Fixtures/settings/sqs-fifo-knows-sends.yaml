# A repeated send is recognised for five minutes.
channels:
  referrals: {product: sqs_fifo}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, do: [{effect: letter}]}
scenarios:
  confirmation-lost:
    faults: [{drop: referrals -> clinic}]
    outcome: []
  silence-for-2m:
    faults: [{partition: referrals -> clinic, at: 0s, for: 2m}]
    outcome: []
  silence-for-20m:
    faults: [{partition: referrals -> clinic, at: 0s, for: 20m}]
    outcome: [DUP]

# A restart of the broker makes no record younger.
channels:
  referrals: {product: sqs, retention: 1h}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, do: [{effect: letter}]}
scenarios:
  restart-meanwhile:
    faults: [{down: desk, for: 90m}, {crash: referrals/broker, at: 50m}]
    outcome: [LOST]

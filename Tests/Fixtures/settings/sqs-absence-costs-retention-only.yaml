# An absent reader uses up no delivery, but the retention ends the record.
channels:
  referrals: {product: sqs, retention: 4h, dlq: true, max_deliveries: 2}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, do: [{effect: letter}]}
scenarios:
  desk-off-for-3h:
    faults: [{down: desk, at: 0s, for: 3h}]
    outcome: []
  crashed-for-3h:
    faults: [{crash: desk, at: 0s, restart: 3h}]
    outcome: []
  cut-off-for-3h:
    faults: [{partition: [referrals, desk], at: 0s, for: 3h}]
    outcome: []
  desk-off-for-5h:
    faults: [{down: desk, at: 0s, for: 5h}]
    outcome: [LOST]
  always-fails:
    faults: [{poison: desk/letter}]
    outcome: [PARKED]

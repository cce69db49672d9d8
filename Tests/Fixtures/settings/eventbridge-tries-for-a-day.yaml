# The calls last for a day.
channels:
  referrals: {product: eventbridge}
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: referrals, do: [{effect: letter}]}
scenarios:
  desk-off-for-20h:
    faults: [{down: desk, at: 0s, for: 20h}]
    outcome: []
  desk-off-for-26h:
    faults: [{down: desk, at: 0s, for: 26h}]
    outcome: [LOST]

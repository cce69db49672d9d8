# An outage after the first start takes no position away.
channels:
  referrals: {product: kafka}
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: referrals, instances: 2, do: [{effect: letter}]}
scenarios:
  off-later:
    load: {count: 3, every: 20s}
    faults: [{down: desk, at: 1s, for: 10m}]
    outcome: []
  one-never-up:
    faults: [{down: desk/1, for: 10m}]
    outcome: []

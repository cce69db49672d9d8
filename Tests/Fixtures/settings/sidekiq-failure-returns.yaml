# A failure puts the job back, a crash does not.
channels:
  referrals: {product: sidekiq}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, instances: 2, do: [{effect: letter}]}
scenarios:
  always-fails:
    faults: [{poison: desk/letter}]
    outcome: [PARKED]
  one-never-returns:
    faults: [{crash: desk/1, before: letter, restart: never}]
    outcome: [LOST]
  one-hangs-for-10m:
    faults: [{pause: desk/1, before: letter, for: 10m}]
    outcome: []
  crashed-for-10m:
    faults: [{crash: desk, at: 0s, restart: 10m}]
    outcome: []
  dies-after:
    faults: [{crash: desk, after: letter}]
    outcome: []

# The successor begins at the last commit.
channels:
  referrals: {product: kafka, partitions: 1}
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: referrals, instances: 3, do: [{effect: letter}]}
scenarios:
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: desk/1, before: letter, nth: 3, restart: never}]
    outcome: [DUP]
  one-never-returns:
    load: {count: 5, every: 1ms}
    faults: [{crash: desk/1, before: letter, restart: never}]
    outcome: []

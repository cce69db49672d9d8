# A living reader keeps what it has not committed.
channels:
  referrals: {product: eventhubs, partitions: 1}
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: {referrals: {commit: 10m}}, do: [{effect: letter}]}
scenarios:
  calm:
    load: {count: 3, every: 1ms}
    faults: []
    outcome: []
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: desk, before: letter, nth: 3}]
    outcome: [DUP]

# A failed record holds up its key.
expect: {ordered: [{referrals: case_id}]}
channels:
  referrals: {product: pubsub_ordered, key: case_id}
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: referrals, instances: 2, do: [{call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: desk -> registry}]
    outcome: []

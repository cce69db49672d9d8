# A failed record holds up its key.
expect: {ordered: [{harvests: case_id}]}
channels:
  harvests: {product: pulsar_key_shared, key: case_id}
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: harvests, instances: 2, do: [{call: registry}]}
  registry: {do: [{effect: payout}]}
scenarios:
  request-lost:
    load: {count: 3, every: 5ms, same: [case_id]}
    faults: [{drop: mill -> registry}]
    outcome: []

# Records that nobody took keep their order.
expect: {ordered: [{harvests: case_id}]}
channels:
  harvests: {product: kafka, start: earliest, key: case_id}
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: {harvests: {batch: 3}}, kind: function, instances: 2, do: [{effect: payout}]}
scenarios:
  mill-off-for-3m:
    load: {count: 7, every: 5ms, same: [case_id]}
    faults: [{down: mill, at: 0s, for: 3m}]
    outcome: []

# The new group reads what lies there.
channels:
  repairs: {product: kafka, start: earliest}
nodes:
  garage: {kind: client, do: [{publish: repairs}]}
  insurer: {trigger: repairs, do: [{effect: refund}]}
scenarios:
  insurer-off-for-1m:
    faults: [{down: insurer, at: 0s, for: 1m}]
    outcome: []
  confirmation-lost:
    faults: [{drop: repairs -> garage}]
    outcome: []

# Expired records are gone.
channels:
  repairs: {product: servicebus, retention: 1h}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, do: [{effect: refund}]}
scenarios:
  insurer-off-for-2h:
    faults: [{down: insurer, at: 0s, for: 2h}]
    outcome: [LOST]

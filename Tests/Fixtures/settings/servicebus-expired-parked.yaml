# Expired records go to the dead letters.
channels:
  harvests: {product: servicebus, retention: 1h, dlq_expired: true}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, do: [{effect: payout}]}
scenarios:
  mill-off-for-2h:
    faults: [{down: mill, at: 0s, for: 2h}]
    outcome: [PARKED]

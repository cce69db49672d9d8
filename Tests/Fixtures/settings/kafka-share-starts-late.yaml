# A reader that was never up begins at the end.
channels:
  harvests: {product: kafka_share}
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: harvests, do: [{effect: payout}]}
scenarios:
  mill-off-for-1m:
    faults: [{down: mill, at: 0s, for: 1m}]
    outcome: [LOST]
  dies-before:
    faults: [{crash: mill, before: payout}]
    outcome: []
  calm:
    faults: []
    outcome: []

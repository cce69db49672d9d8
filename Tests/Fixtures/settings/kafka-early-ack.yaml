# The position moves before the work.
channels:
  harvests: {product: kafka}
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: harvests, ack: before, instances: 2, do: [{effect: payout}]}
scenarios:
  dies-before:
    faults: [{crash: mill, before: payout}]
    outcome: [LOST]
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: []

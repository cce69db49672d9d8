# The slow instance loses its lease.
channels:
  harvests: {product: sqs}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, instances: 2, do: [{effect: payout}]}
scenarios:
  slow:
    faults: [{slow: mill/1, by: 50s, for: 10m}]
    outcome: [DUP]
  idle-one-slow:
    faults: [{slow: mill/2, by: 50s, for: 10m}]
    outcome: []

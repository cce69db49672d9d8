# The task is acknowledged before the work.
channels:
  harvests: {product: celery_sqs}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, instances: 2, do: [{effect: payout}]}
scenarios:
  dies-before:
    faults: [{crash: mill, before: payout}]
    outcome: [LOST]
  one-never-returns:
    faults: [{crash: mill/1, before: payout, restart: never}]
    outcome: [LOST]
  dies-after:
    faults: [{crash: mill, after: payout}]
    outcome: []
  always-fails:
    faults: [{poison: mill/payout}]
    outcome: [LOST]
  one-hangs-for-1h:
    faults: [{pause: mill/1, before: payout, for: 1h}]
    outcome: []

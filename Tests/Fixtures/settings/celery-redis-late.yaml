# A crash uses up no attempt, a failure does.
channels:
  repairs: {product: celery_redis}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, ack: after, do: [{effect: refund}]}
scenarios:
  dies-before:
    faults: [{crash: insurer, before: refund}]
    outcome: []
  dies-after:
    faults: [{crash: insurer, after: refund}]
    outcome: [DUP]
  always-fails:
    faults: [{poison: insurer/refund}]
    outcome: [LOST]

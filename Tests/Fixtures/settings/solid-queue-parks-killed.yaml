# A killed job is a failed job.
channels:
  repairs: {product: solid_queue}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, do: [{effect: refund}]}
scenarios:
  dies-before:
    faults: [{crash: insurer, before: refund}]
    outcome: [PARKED]
  crashed-for-20m:
    faults: [{crash: insurer, at: 0s, restart: 20m}]
    outcome: []

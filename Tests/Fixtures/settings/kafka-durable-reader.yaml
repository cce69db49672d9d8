# A start that was not committed comes again after its run.
channels:
  repairs: {product: kafka}
nodes:
  garage: {kind: client, do: [{publish: repairs}]}
  insurer: {trigger: repairs, engine: temporal, do: [{effect: refund}]}
scenarios:
  calm:
    load: {count: 3, every: 1ms}
    faults: []
    outcome: []
  dies-later:
    faults: [{crash: insurer, at: 2s}]
    outcome: [DUP]

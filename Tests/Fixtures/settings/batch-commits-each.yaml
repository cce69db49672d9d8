# Only unfinished records come again.
channels:
  repairs: {kind: queue}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: {repairs: {batch: 5}}, do: [{effect: refund}]}
scenarios:
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: insurer, before: refund, nth: 3}]
    outcome: []

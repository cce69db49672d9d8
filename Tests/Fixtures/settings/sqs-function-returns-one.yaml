# Only the failed record comes again.
channels:
  repairs: {product: sqs, dlq: true}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: {repairs: {partial: record}}, kind: function, do: [{effect: refund}]}
scenarios:
  third-of-five-fails:
    load: {count: 5, every: 1ms}
    faults: [{poison: insurer/refund, nth: 3}]
    outcome: [PARKED]

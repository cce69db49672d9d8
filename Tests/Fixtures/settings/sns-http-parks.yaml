# Dead letters keep what nobody took.
channels:
  repairs: {product: sns_http, dlq: true}
nodes:
  garage: {kind: client, do: [{publish: repairs}]}
  insurer: {trigger: repairs, do: [{effect: refund}]}
scenarios:
  insurer-off-for-5m:
    faults: [{down: insurer, at: 0s, for: 5m}]
    outcome: [PARKED]

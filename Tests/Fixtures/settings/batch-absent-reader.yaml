# An absent reader costs a batch no delivery.
channels:
  stays: {product: sqs, max_deliveries: 1}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: {stays: {window: 5s}}, kind: function, do: [{effect: bill}]}
scenarios:
  cashier-off-for-10m:
    load: {count: 12, every: 1ms}
    faults: [{down: cashier, at: 0s, for: 10m}]
    outcome: []
  crashed-for-10m:
    load: {count: 12, every: 1ms}
    faults: [{crash: cashier, at: 0s, restart: 10m}]
    outcome: []
  cut-off-for-10m:
    load: {count: 12, every: 2s}
    faults: [{partition: [stays, cashier], at: 0s, for: 10m}]
    outcome: []

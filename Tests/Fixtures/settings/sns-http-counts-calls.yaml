# Four calls cover a minute, however the subscriber is away.
channels:
  stays: {product: sns_http}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  cashier-off-for-50s:
    faults: [{down: cashier, at: 0s, for: 50s}]
    outcome: []
  cashier-off-for-70s:
    faults: [{down: cashier, at: 0s, for: 70s}]
    outcome: [LOST]
  crashed-for-70s:
    faults: [{crash: cashier, at: 0s, restart: 70s}]
    outcome: [LOST]
  cut-off-for-10m:
    faults: [{partition: [stays, cashier], at: 0s, for: 10m}]
    outcome: [LOST]

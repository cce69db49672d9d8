# A reader that was never up begins at the end.
channels:
  stays: {product: pulsar}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  cashier-off-for-1m:
    faults: [{down: cashier, at: 0s, for: 1m}]
    outcome: [LOST]
  dies-before:
    faults: [{crash: cashier, before: bill}]
    outcome: []
  calm:
    faults: []
    outcome: []

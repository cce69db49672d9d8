# The last delivery parks.
channels:
  stays: {product: jetstream, max_deliveries: 4}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  always-fails:
    faults: [{poison: cashier/bill}]
    outcome: [PARKED]
  cashier-off-for-10m:
    faults: [{down: cashier, at: 0s, for: 10m}]
    outcome: []

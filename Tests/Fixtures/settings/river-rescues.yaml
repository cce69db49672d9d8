# A dead worker is noticed after an hour.
channels:
  stays: {product: river}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: stays, instances: 2, do: [{effect: bill}]}
scenarios:
  one-never-returns:
    faults: [{crash: cashier/1, before: bill, restart: never}]
    outcome: []
  always-fails:
    faults: [{poison: cashier/bill}]
    outcome: [PARKED]

# The age begins anew, so that the record is still there.
channels:
  stays: {kind: queue, lease: 1h, max_deliveries: 3, dlq: rejects}
  rejects: {kind: queue, retention: 4d}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  always-fails:
    faults: [{poison: cashier/bill}]
    outcome: [PARKED]

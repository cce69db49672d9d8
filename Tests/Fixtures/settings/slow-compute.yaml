# Slow work outlasts the lease.
channels:
  stays: {product: sqs, max_deliveries: 2, dlq: true}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: stays, kind: function, do: [{effect: bill}]}
scenarios:
  slow:
    load: {count: 5, every: 1ms}
    faults: [{slow: cashier, by: 10s, for: 1h}]
    outcome: [DUP, PARKED]

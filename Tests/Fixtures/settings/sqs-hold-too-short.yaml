# No delivery ends within the hold.
channels:
  stays: {product: sqs, max_hold: 1m, dlq: true, max_deliveries: 2}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: stays, latency: 2m, instances: 2, do: [{effect: bill}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, PARKED]

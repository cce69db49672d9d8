# The reader sets its own limit.
channels:
  stays: {product: kinesis, start: earliest, partitions: 1}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: {stays: {batch: 1, max_deliveries: 3, dlq: true}}, kind: function, do: [{effect: bill}]}
scenarios:
  third-of-five-fails:
    load: {count: 5, every: 1ms}
    faults: [{poison: cashier/bill, nth: 3}]
    outcome: [PARKED]

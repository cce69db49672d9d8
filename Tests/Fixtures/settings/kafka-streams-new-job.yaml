# A new job begins at the oldest record.
channels:
  stays: {product: kafka}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, kind: stream, engine: kafka_streams, do: [{effect: bill}]}
scenarios:
  cashier-off-for-1m:
    faults: [{down: cashier, at: 0s, for: 1m}]
    outcome: []

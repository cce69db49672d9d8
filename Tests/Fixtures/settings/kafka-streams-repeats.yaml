# A restart publishes again.
channels:
  stays: {kind: topic}
  results: topic
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, kind: stream, engine: kafka_streams, do: [{publish: results}]}
  printer: {trigger: results, do: [{effect: bill}]}
scenarios:
  dies:
    faults: [{crash: cashier, after: results}]
    outcome: [DUP]

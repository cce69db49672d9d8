# The copy waits in the queue.
channels:
  news: topic
  harvests: {product: sqs, from: news, retention: 1h}
nodes:
  farm: {kind: client, do: [{publish: news}]}
  mill: {trigger: harvests, do: [{effect: payout}]}
scenarios:
  mill-off-for-10m:
    faults: [{down: mill, at: 0s, for: 10m}]
    outcome: []
  mill-off-for-2h:
    faults: [{down: mill, at: 0s, for: 2h}]
    outcome: [LOST]
  topic-restarts:
    faults: [{crash: news/broker, at: 1s}]
    outcome: []

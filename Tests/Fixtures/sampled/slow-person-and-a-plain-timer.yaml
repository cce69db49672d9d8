# check: PASS
# The timer goes on firing while the person takes their time.
rows:
  page: {by: doc_id, states: [dirty, clean], initial: clean}
nodes:
  author: {kind: client, do: [{call: review, key: doc_id}]}
  review:
    work: durable
    do:
      - {reply: filed}
      - {wait: {approved: [{write: page, to: dirty}]}, from: outside, timeout: 2d, else: [{stop: late}]}
  indexer: {trigger: every 6h, concurrency: 1, do: [{write: page, to: clean}]}
workflow: {unique: [doc_id]}
max_outage: 5s
expect:
  ends: {page: [clean]}
  tolerate:
    - anomaly: STUCK
      under: [race, crash, down, drop, partition, duplicate, reorder, delay, poison, pause, slow, skew, long_outage]
      because: the timer has only as many firings as the run has requests

# check: PASS
# The timer fires twice for two requests that overlap, and goes on firing for one that comes later.
rows:
  cache: {by: user_id, states: [warm], expires: 1h}
  flag: {by: user_id, states: [dirty, clean], initial: clean}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {concurrency: 8, do: [{write: cache, to: warm}, {write: flag, to: dirty}]}
  janitor:
    trigger: every 1m
    do: [{write: flag, to: clean}]
expect:
  ends: {flag: [clean]}
  tolerate:
    - anomaly: STUCK
      under: [race, crash, down, drop, partition, duplicate, reorder, delay, poison, pause, slow, long_outage]
      because: the timer has only as many firings as the run has requests
max_outage: 5s

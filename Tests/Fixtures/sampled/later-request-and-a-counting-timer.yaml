# check: PASS
# A timer that moves a counter fires only once for each request, unlike the real one.
rows:
  cache: {by: user_id, states: [warm], expires: 1h}
  flag: {by: user_id, states: [dirty, clean], initial: clean}
  swept: {by: user_id, range: [0, 9]}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {concurrency: 8, do: [{write: cache, to: warm}, {write: flag, to: dirty}]}
  janitor:
    trigger: every 1m
    do: [{write: flag, to: clean}, {write: swept, add: 1}]
expect:
  ends: {flag: [clean]}
  tolerate:
    - anomaly: STUCK
      under: [race, crash, down, drop, partition, duplicate, reorder, delay, poison, pause, slow, long_outage]
      because: the timer has only as many firings as the run has requests
max_outage: 5s

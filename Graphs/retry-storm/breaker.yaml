# The client stops calling. While its breaker is open every attempt fails without being sent, and the server can drain
# its backlog. Then a single probe call tests whether it has recovered.
name: breaker
summary: The client stops calling for a while, and the server catches up.
nodes:
  app:
    kind: client
    do: [{call: search, timeout: 1s, retry: 3, breaker: 5s}]
  search:
    latency: 100ms
    do: [{read: index}]
expect:
  answers: [{of: app, at_least: 99%, within: 500ms, recovers: 20s}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  search-stops:
    summary: The breaker opens during the pause, and closes when its probe is answered.
    load: 6/s for 50s
    faults: [{pause: search, at: 10s, for: 5s}]
    result: {done: 259, refused: 41}
    outcome: []

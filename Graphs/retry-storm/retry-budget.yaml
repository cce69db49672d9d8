# The client holds back. It saves up to ten retries, and ten answers earn one more. So on average at most 6.6 requests a
# second reach a server that can do 10. The backlog still has to drain.
name: retry-budget
summary: The client earns its retries with successful calls, so they run out and the backlog drains.
nodes:
  app:
    kind: client
    do: [{call: search, timeout: 1s, retry: 3, retry_budget: 10%}]
  search:
    latency: 100ms
    do: [{read: index}]
expect:
  answers: [{of: app, at_least: 99%, within: 500ms, recovers: 20s}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  search-stops:
    summary: The budget is spent during the pause, and the backlog shrinks by 4 requests a second.
    load: 6/s for 50s
    faults: [{pause: search, at: 10s, for: 5s}]
    result: {done: 223, refused: 77}
    outcome: []

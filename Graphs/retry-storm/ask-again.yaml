# Search handles 10 requests a second, and 6 arrive. Once requests wait longer than the timeout, each is sent four
# times: 24 a second, all answered too late. The retries keep the backlog long, and the backlog causes the retries.
name: ask-again
summary: After a pause of five seconds, no request is answered in time for as long as the load lasts.
nodes:
  app:
    kind: client
    do: [{call: search, timeout: 1s, retry: 3}]
  search:
    latency: 100ms
    do: [{read: index}]
expect:
  answers: [{of: app, at_least: 99%, within: 500ms, recovers: 20s}]

scenarios:
  calm: {result: done, outcome: []}
  search-stops:
    summary: Search works again from 15s on, only for callers who have given up.
    load: 6/s for 50s
    faults: [{pause: search, at: 10s, for: 5s}]
    result: {done: 60, refused: 240}
    outcome: [OVERLOAD]

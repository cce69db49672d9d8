# The server protects itself. While it runs, a backlog of at most 3 is served before its callers time out, and a refusal
# costs it nothing. The client needs no change.
name: short-line
summary: The server refuses what would wait too long, and recovers within a second.
nodes:
  app:
    kind: client
    do: [{call: search, timeout: 1s, retry: 3}]
  search:
    latency: 100ms
    max_waiting: 3
    do: [{read: index}]
expect:
  answers: [{of: app, at_least: 99%, within: 500ms, recovers: 20s}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  search-stops:
    summary: When search resumes, it keeps a few of the requests that piled up, and refuses the rest at once.
    load: 6/s for 50s
    faults: [{pause: search, at: 10s, for: 5s}]
    result: {done: 274, refused: 26}
    outcome: []

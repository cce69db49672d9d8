# The database queues one request and refuses the others. Every request that it accepts is answered in time and fills
# the cache, which lowers the load.
name: behind-a-limit
summary: The database refuses what it cannot do in time, and the cache fills.
nodes:
  app: {kind: client, do: [{call: catalog, timeout: 2s}]}
  catalog:
    concurrency: 50
    do: [{call: database, timeout: 1s, cache: {hits: 95%, keys: 20}}]
  database:
    latency: 400ms
    max_waiting: 1
    do: [{read: product}]
expect:
  answers: [{of: app, at_least: 95%, recovers: 20s}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  the-cache-restarts:
    summary: The database refuses some requests while the cache fills. Within seconds, the app is answered again.
    load: 6/s for 50s
    faults: [{crash: catalog, at: 10s, restart: 1s}]
    result: {done: 281, refused: 19}
    outcome: []

# The database handles 2.5 requests a second. Of the 6 that arrive, 0.3 miss a full cache, and all miss an empty one.
# Most time out, and only a reply in time fills the cache. So it does not recover under this load, even without retries.
name: comes-back-empty
summary: After a restart the cache is empty, and the database is too slow to fill it.
nodes:
  app: {kind: client, do: [{call: catalog, timeout: 2s}]}
  catalog:
    concurrency: 50
    do: [{call: database, timeout: 1s, cache: {hits: 95%, keys: 20}}]
  database:
    latency: 400ms
    do: [{read: product}]
expect:
  answers: [{of: app, at_least: 95%, recovers: 20s}]

scenarios:
  calm: {result: done, outcome: []}
  the-cache-restarts:
    summary: After the restart the database stays busy, almost only with requests that have timed out.
    load: 6/s for 50s
    faults: [{crash: catalog, at: 10s, restart: 1s}]
    result: {done: 86, refused: 214}
    outcome: [OVERLOAD]

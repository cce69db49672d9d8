# The database can do 2.5 requests a second. A full cache leaves it 0.3 of the 6 that come, an empty one all of them.
# They time out, and only an answer in time fills the cache. Nobody retries, and it stays down all the same.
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
  calm: {outcome: []}
  the-cache-restarts:
    summary: The database works without a break, and nobody waits for its answers.
    load: 6/s for 50s
    faults: [{crash: catalog, at: 10s, restart: 1s}]
    outcome: [OVERLOAD]

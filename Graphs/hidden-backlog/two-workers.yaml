# A queue smooths a load but adds no capacity. Two workers do 180 exports an hour, so the backlog keeps returning to
# zero, which is what `drains` requires.
name: two-workers
summary: With more capacity than load, nothing waits for long.
channels:
  exports: {kind: queue, log: {protocol: ideal}, lease: 10m, dlq: true, redrive: team-reports}
nodes:
  user: {kind: client, do: [{send: exports}]}
  exporter:
    trigger: exports
    concurrency: 2
    latency: 40s
    do: [{write: export, key: export_id}]
expect:
  answers: [{of: user, within: 1s}]
  drains: {exports: 10m}
  rides_out: 1h

scenarios:
  calm: {result: done, outcome: []}
  a-busy-hour:
    summary: No export waits.
    load: 2/m for 1h
    result: done
    effects: {export: 120}
    outcome: []

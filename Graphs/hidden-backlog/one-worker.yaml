# Every user is told within milliseconds that the export is on its way, so errors and latency look fine.
# But 120 exports come in an hour, and the worker does 90. The backlog and its oldest record show it.
name: one-worker
summary: Every request is accepted at once, and the work falls further behind every minute.
channels:
  exports: {kind: queue, log: {protocol: ideal}, lease: 10m, dlq: true, redrive: team-reports}
nodes:
  user: {kind: client, do: [{send: exports}]}
  exporter:
    trigger: exports
    concurrency: 1
    latency: 40s
    do: [{write: export, key: export_id}]
expect:
  answers: [{of: user, within: 1s}]
  drains: {exports: 10m}

scenarios:
  calm: {result: done, outcome: []}
  a-busy-hour:
    summary: All are answered in time, and the last export waits for 20 minutes.
    load: 2/m for 1h
    result: done
    effects: {export: 120}
    outcome: [OVERLOAD]

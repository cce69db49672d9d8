name: stuck-job
rows:
  job: {by: map_id, states: [queued, drawing, done], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: operations}
nodes:
  hiker: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [queued], to: drawing, else: [{stop: taken}]}
      - {effect: sheet}
      - {write: job, to: done}
expect:
  once: [{sheet: map_id}]
  ends: {job: [done]}
  implies: [{if: {job: done}, then: sheet}]

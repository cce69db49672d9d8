# The claim of the first delivery refuses every redrive.
name: refused
rows:
  job: {by: job_id, states: [queued, running, done], initial: queued}
channels:
  jobs: {kind: queue, max_deliveries: 2, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do: [{write: job, from: [queued], to: running}, {effect: report, key: job_id}, {write: job, to: done}]
expect: {eventually: [report]}

# A claim that nothing releases, so a crash leaves the row in `running`.
name: claim
rows:
  job: {by: job_id, states: [queued, running, done], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: operations}
nodes:
  api: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [queued], to: running, else: [{stop: taken}]}
      - {effect: archive, key: job_id}
      - {write: job, from: [running], to: done, else: []}
expect:
  ends: {job: [done]}
  implies: [{if: {job: done}, then: archive}]

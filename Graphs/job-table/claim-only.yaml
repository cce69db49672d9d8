# Design (a): the claim keeps two workers apart. But it outlives a worker that crashes, so the redelivered message
# finds the job taken.
name: claim-only
summary: A worker claims a job and crashes. The job stays in `running` forever.
rows:
  job: {by: job_id, states: [queued, running, done], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: operations}
nodes:
  api: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    instances: 2
    do:
      - {write: job, from: [queued], to: running, else: [{stop: taken}]}
      - {effect: archive}
      - {write: job, from: [running], to: done, else: []}
expect:
  ends: {job: [done]}
  implies: [{if: {job: done}, then: archive}]

scenarios:
  calm: {result: done, outcome: []}
  crash-after-the-claim:
    summary: The message comes back, finds the job taken, and is acknowledged.
    faults: [{crash: worker, before: archive}]
    result: lost
    effects: {archive: 0}
    outcome: [STUCK]

# Design (b): a watchdog queues a job again if it has been running for too long. Its worker may only be slow, so the
# work has a key, and each write names the state that it expects.
name: claim-and-watchdog
summary: A watchdog returns abandoned jobs to the queue, and a key makes the second attempt harmless.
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
      - {effect: archive, key: job_id}
      - {write: job, from: [running], to: done, else: []}
  watchdog:
    trigger: every 5m
    do:
      - scan: job
        in: [running]
        older: 5m
        do:
          - tx: [{write: job, from: [running], to: queued, else: [{stop: moved on}]}, {send: jobs}]
expect:
  ends: {job: [done]}
  implies: [{if: {job: done}, then: archive}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  crash-after-the-claim:
    summary: The watchdog finds the job, and queues it again.
    faults: [{crash: worker, before: archive}]
    result: done
    effects: {archive: 1}
    outcome: []
  worker-is-only-slow:
    summary: A second worker finishes the job. The first wakes up, and changes nothing.
    faults: [{pause: worker/1, before: archive, for: 15m}]
    result: done
    effects: {archive: 1}
    outcome: []

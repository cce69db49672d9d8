# check: FAIL LOST
# The sweep marks the job as done, reads that and stops. That is no decline.
rows:
  job: {by: job_id, states: [queued, taken, done, dropped], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [queued], to: taken, else: [{stop: known}]}
      - {effect: parcel, key: job_id}
      - {write: job, to: done}
  janitor:
    trigger: every 5m
    do:
      - scan: job
        in: [taken]
        older: 10m
        do:
          - {write: job, from: [taken], to: done, else: [{stop: moved}]}
          - {read: job, is: {done: [{stop: finished}]}}
          - {effect: parcel, key: job_id}
expect: {once: [parcel]}

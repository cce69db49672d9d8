# check: FAIL LOST
# A retry comes before its own lease is old enough to be taken over, and stops.
rows:
  job: {by: job_id, states: [queued, taken, done, dropped], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [queued], to: taken, else: [{write: job, from: [taken], older: 1h, to: taken, else: [{stop: busy}]}]}
      - {effect: parcel, key: job_id}
      - {write: job, to: done}
expect: {once: [parcel]}

# check: FAIL LOST
# The refused claim reads the row to tell `taken` from `done`. A retry stops at its own claim all the same.
rows:
  job: {by: job_id, states: [queued, taken, done, dropped], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [queued], to: taken, else: [{read: job, is: {taken: [{stop: busy}], done: [{stop: known}]}}]}
      - {effect: parcel, key: job_id}
      - {write: job, from: [taken], to: done, else: []}
expect: {once: [parcel]}

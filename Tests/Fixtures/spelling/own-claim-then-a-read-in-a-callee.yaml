# check: FAIL LOST
# A callee claims the job, and answers `busy` to the retry of the work that claimed it.
rows:
  job: {by: job_id, states: [queued, taken, done, dropped], initial: queued}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {call: store, is: {busy: [{stop: busy}], known: [{stop: known}]}}
      - {effect: parcel, key: job_id}
      - {write: job, from: [taken], to: done, else: []}
  store: {do: [{write: job, from: [queued], to: taken, else: [{read: job, is: {taken: [{reply: busy}], done: [{reply: known}]}}]}]}
expect: {once: [parcel]}

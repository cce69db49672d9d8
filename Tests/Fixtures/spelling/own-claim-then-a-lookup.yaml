# check: FAIL LOST
# The retry finds no result, and takes its own claim for work in progress.
rows:
  job: {by: job_id, states: [taken]}
  result: {by: job_id, states: [failed]}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [missing], to: taken, else: [{read: result, missing: [{stop: in progress}]}]}
      - {call: carrier, on_error: [{write: result, to: failed}, {fail: later}]}
  carrier: {do: [{effect: parcel, key: job_id}]}
expect: {once: [parcel]}

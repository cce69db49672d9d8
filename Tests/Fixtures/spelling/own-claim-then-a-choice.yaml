# check: FAIL LOST
# Only a repeat comes to the choice, so it does not decline the work.
rows:
  job: {by: job_id, states: [taken]}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {write: job, from: [missing], to: taken, else: [{choose: {forced: [], normal: [{stop: known}]}}]}
      - {effect: parcel, key: job_id}
expect: {once: [parcel]}

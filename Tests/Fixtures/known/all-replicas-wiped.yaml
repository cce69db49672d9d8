# scenario: LOST
# Every replica of the record is wiped.
channels:
  jobs: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: jobs, delay: 1m}]}
  w: {trigger: jobs, do: [{effect: pdf, key: job_id}]}
scenarios:
  wipe: {faults: [{crash: jobs/log/1, at: 5s, disk: wipe}, {crash: jobs/log/2, at: 5s, disk: wipe}, {crash: jobs/log/3, at: 5s, disk: wipe}]}

# check: PASS
# The quota is one job. The second request is answered `over_quota`, so it failed visibly and owes no render.
rows:
  quota: {by: tenant_id, range: [0, 1], initial: 1}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  web: {kind: client, do: [{call: api}]}
  api:
    concurrency: 4
    do: [{tx: [{write: quota, add: -1, from: [1], else: [{reply: over_quota}, {stop: over}]}, {send: jobs}]}]
  worker: {trigger: jobs, do: [{effect: render, key: job_id}]}
expect: {once: [{render: job_id}]}

# It passes, but not with the default of a real client.
name: defaults
channels:
  jobs: {product: rabbitmq, dlq: true, redrive: ops, counts: all}
nodes:
  web: {kind: client, do: [{call: api}]}
  api: {do: [{send: jobs, key: job_id}]}
  worker: {trigger: jobs, do: [{effect: report, key: job_id}]}
expect: {once: [report]}

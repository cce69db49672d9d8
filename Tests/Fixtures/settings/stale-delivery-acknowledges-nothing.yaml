# A record waits for its turn beyond its lease. Its second delivery must not be acknowledged for a run that never starts.
channels:
  jobs: {kind: queue, lease: 30s}
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, work: durable, serial: customer_id, ack: before, do: [{wait: 40s}, {effect: mail}]}
scenarios:
  calm: {load: {count: 2, every: 1ms, same: [customer_id]}, outcome: []}

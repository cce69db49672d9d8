# The count of deliveries survives a restart of the server.
channels:
  jobs: {product: jetstream, lease: 2s, max_deliveries: 3, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: jobs}]}
  worker: {trigger: jobs, do: [{call: bank}]}
  bank: {do: [{effect: mail}]}
scenarios:
  restart-between-failures:
    faults: [{drop: worker -> bank, nth: 1}, {drop: worker -> bank, nth: 2}, {drop: worker -> bank, nth: 3}, {crash: jobs/broker, at: 1500ms}, {crash: jobs/log/1, at: 1500ms}]
    outcome: [PARKED]

# The fourth delivery would succeed. The broker restarts in the second of three.
channels:
  jobs: {kind: queue, lease: 5s, backoff: 0s, max_deliveries: 3, dlq: true, remembers: deliveries}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, do: [{call: bank}]}
  bank: {do: [{effect: mail}]}
scenarios:
  restart-between-failures:
    faults: [{drop: worker -> bank, nth: 1}, {drop: worker -> bank, nth: 2}, {drop: worker -> bank, nth: 3}, {crash: jobs/broker, at: 1500ms}]
    outcome: [PARKED]

# Only the work in progress fails. A prefetched record uses up no delivery.
channels:
  jobs: {kind: queue, on_crash: fail, max_deliveries: 2, dlq: true, backoff: 5s}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: {jobs: {prefetch: 3}}, do: [{effect: mail}]}
scenarios:
  dies-at-each-record-once:
    load: {count: 2, every: 1ms}
    faults: [{crash: worker, before: mail}, {crash: worker, before: mail, nth: 2}]
    outcome: []
  dies-twice-at-one:
    faults: [{crash: worker, before: mail}, {crash: worker, before: mail, nth: 2}]
    outcome: [PARKED]

# check: FAIL STATE
# Only the second request is parked, so no operator has been kept waiting.
rows:
  job: {by: parcel_id, states: [open, started, done], initial: open}
  lock: {by: parcel_id, states: [held], expires: 5m}
channels:
  repairs: {kind: queue, max_deliveries: 1, dlq: true, redrive: ops}
nodes:
  desk: {kind: client, do: [{call: printer, timeout: 60s}]}
  printer:
    concurrency: 8
    do:
      - {write: lock, from: [missing], to: held, else: [{fail: busy}]}
      - read: job
        is:
          open: [{write: job, to: started}, {write: job, to: done}]
          started: [{send: repairs}]
      - {write: lock, to: missing}
  mender: {trigger: repairs, do: [{effect: wipe, key: parcel_id}, {fail: broken}]}
expect:
  never: [wipe]
  all_or_none: []
max_outage: 1m

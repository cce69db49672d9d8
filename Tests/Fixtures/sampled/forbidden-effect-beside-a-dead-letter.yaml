# check: FAIL STATE
# The first request is parked, and no operator can take back what the second one does meanwhile.
rows:
  job: {by: parcel_id, states: [open, started, done], initial: open}
  lock: {by: parcel_id, states: [held], expires: 5m}
channels:
  labels: {kind: queue, max_deliveries: 1, dlq: true, redrive: ops}
nodes:
  desk: {kind: client, do: [{send: labels}]}
  printer:
    trigger: labels
    concurrency: 8
    do:
      - {write: lock, from: [missing], to: held, else: [{stop: busy}]}
      - read: job
        is:
          open: [{write: job, to: started}, {write: job, to: done}]
          started: [{effect: wipe, key: parcel_id}]
      - {write: lock, to: missing}
expect:
  never: [wipe]
  all_or_none: []
max_outage: 1m

# check: FAIL DUP
# The first request is parked after its effect, and the second one comes before an operator does.
rows:
  job: {by: parcel_id, states: [open, done], initial: open}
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
          open:
            - {effect: postage}
            - {write: job, to: done}
      - {write: lock, to: missing}
expect:
  at_most_once: [{postage: parcel_id}]
  all_or_none: []
max_outage: 1m

# check: FAIL DUP
# A timer that writes another row does not limit how late the second request can come.
rows:
  job: {by: parcel_id, states: [open, done], initial: open}
  lock: {by: parcel_id, states: [held], expires: 5m}
  seen: {by: parcel_id, states: [warm, cold], initial: cold}
nodes:
  desk: {kind: client, do: [{call: printer, timeout: 60s}]}
  printer:
    concurrency: 8
    do:
      - {write: lock, from: [missing], to: held, else: [{fail: busy}]}
      - {write: seen, to: warm}
      - read: job
        is:
          open:
            - {effect: postage}
            - {write: job, to: done}
      - {write: lock, to: missing}
  janitor: {trigger: every 1m, do: [{write: seen, to: cold}]}
expect:
  at_most_once: [{postage: parcel_id}]
  all_or_none: []
max_outage: 1m

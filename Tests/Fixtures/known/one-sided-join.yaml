# check: FAIL once
# A ride whose end overtakes its start is never billed.
rows:
  pair: {by: ride_id, in: job}
channels:
  starts: {kind: topic, key: ride_id, dlq: true, redrive: ops}
  ends_: {kind: topic, key: ride_id, dlq: true, redrive: ops}
  rides: {kind: topic, key: ride_id, dlq: true, redrive: ops}
nodes:
  dock: {kind: client, do: [{publish: starts}]}
  lock: {kind: client, do: [{publish: ends_}]}
  job:
    kind: stream
    handlers:
      starts: [{write: pair}]
      ends_: [{read: pair, found: [{publish: rides}]}]
  billing: {trigger: rides, do: [{effect: fare, key: ride_id}]}
workflow: {unique: [ride_id]}
expect: {once: [fare]}

# check: FAIL DUP
# A plain producer writes `clean` too, and can store its record twice.
channels:
  raw: {kind: topic, dlq: true, redrive: data}
  clean: {kind: topic, dlq: true, redrive: data}
nodes:
  web: {kind: client, do: [{publish: raw, key: click_id}]}
  backfill: {kind: client, do: [{publish: clean}]}
  sieve: {engine: kafka_streams, guarantee: exactly_once, work: idempotent, trigger: raw, do: [{publish: clean}]}
  counter: {engine: kafka_streams, guarantee: exactly_once, trigger: clean, do: [{write: total}]}
expect: {once: [total]}

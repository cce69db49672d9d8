# check: FAIL DUP
# The first job publishes again after a restart, and the second counts that.
channels:
  raw: {kind: topic, dlq: true, redrive: data}
  clean: {kind: topic, dlq: true, redrive: data}
nodes:
  web: {kind: client, do: [{publish: raw, key: click_id}]}
  sieve: {engine: kafka_streams, trigger: raw, do: [{publish: clean}]}
  counter: {engine: kafka_streams, guarantee: exactly_once, trigger: clean, do: [{write: total}]}
expect: {once: [total]}

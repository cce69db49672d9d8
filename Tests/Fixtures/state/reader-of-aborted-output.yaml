# check: FAIL DUP
# The counter also reads the output of a rewound attempt.
channels:
  raw: {kind: topic, dlq: true, redrive: data}
  clean: {kind: topic, dlq: true, redrive: data}
nodes:
  web: {kind: client, do: [{publish: raw, key: click_id}]}
  sieve: {engine: kafka_streams, guarantee: exactly_once, work: idempotent, trigger: raw, do: [{publish: clean}]}
  counter: {engine: kafka_streams, guarantee: exactly_once, trigger: {clean: {isolation: read_uncommitted}}, do: [{write: total}]}
expect: {once: [total]}

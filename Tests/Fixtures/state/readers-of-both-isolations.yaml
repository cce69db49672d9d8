# check: PASS
# The counter owes nothing for aborted output, and the mailer has a key.
channels:
  raw: {kind: topic, dlq: true, redrive: data}
  clean: {kind: topic, dlq: true, redrive: data}
nodes:
  web: {kind: client, do: [{publish: raw, key: click_id}]}
  sieve: {engine: kafka_streams, guarantee: exactly_once, work: idempotent, trigger: raw, do: [{publish: clean}]}
  counter: {engine: kafka_streams, guarantee: exactly_once, trigger: clean, do: [{write: total}]}
  mailer: {trigger: {clean: {isolation: read_uncommitted}}, do: [{effect: mail, key: click_id}]}
expect: {once: [total, mail]}

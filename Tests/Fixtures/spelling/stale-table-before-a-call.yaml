# check: FAIL STALE
# While the table's job is down, a payout is decided on a table that is older than `max_age`.
channels:
  limits: {kind: topic, key: user_id, dlq: true, redrive: ops}
  limit_table: {kind: table, from: limits, every: 10s}
  pays: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{publish: limits}, {send: pays, delay: 5m}]}
  risk: {trigger: pays, do: [{read: limit_table, max_age: 1m}, {call: psp}]}
  psp: {kind: external, do: [{effect: payout, key: pay_id}]}

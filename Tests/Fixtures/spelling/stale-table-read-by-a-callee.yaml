# check: FAIL STALE
# A callee looks the limit up, and its caller pays on that answer. The table can be older than `max_age`.
channels:
  limits: {kind: topic, key: user_id, dlq: true, redrive: ops}
  limit_table: {kind: table, from: limits, every: 10s}
  pays: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{publish: limits}, {send: pays, delay: 5m}]}
  payer: {trigger: pays, do: [{call: risk}, {effect: payout, key: pay_id}]}
  risk: {do: [{read: limit_table, max_age: 1m}]}

# check: FAIL once
# Every order is on hold when it is audited, and gets its notice. After an outage of `auditor` of 6 minutes the hold has
# expired, and there is no notice.
rows:
  hold: {by: order_id, expires: 5m}
channels:
  checks: {kind: queue, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{call: shop, retry: 5}]}
  shop: {do: [{tx: [{write: hold}, {send: checks, key: order_id}]}]}
  auditor:
    trigger: checks
    do:
      - {call: guard, on_error: {Held: [{effect: notice, key: order_id}]}}
  guard: {do: [{read: hold, found: [{fail: Held}]}]}
expect: {once: [notice]}

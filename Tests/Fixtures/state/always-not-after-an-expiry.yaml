# check: PASS
# The resale waits until the hold has expired.
rows: {mark: {by: order_id, states: [held], expires: 5m}}
channels:
  orders: {kind: queue, retention: forever, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{call: api}]}
  api: {do: [{tx: [{write: mark, to: held}, {send: orders, delay: 10m}]}]}
  shop: {trigger: orders, do: [{read: mark, is: {missing: [{effect: resale, key: order_id}]}}]}
workflow: {start: web, unique: [order_id]}
expect: {implies: [{if: resale, not: {mark: held}, always: true}]}

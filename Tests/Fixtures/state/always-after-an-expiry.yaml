# check: FAIL STATE preconditionMissing
# After a long outage the parcel leaves without a valid hold.
rows: {mark: {by: order_id, states: [held], expires: 5m}}
channels:
  orders: {kind: queue, retention: forever, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{call: api}]}
  api: {do: [{tx: [{write: mark, to: held}, {send: orders}]}]}
  shop: {trigger: orders, do: [{effect: parcel, key: order_id}]}
workflow: {start: web, unique: [order_id]}
expect: {implies: [{if: parcel, then: {mark: held}, always: true}]}

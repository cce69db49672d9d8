# check: PASS
# Two orders of one user are two parcels.
rows: {mark: {by: user_id, states: [warm], expires: 1m}}
channels:
  orders: {kind: queue, retention: forever, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: orders}]}
  shop: {trigger: orders, do: [{read: mark, missing: [{call: x}, {write: mark, to: warm}]}, {effect: parcel, key: order_id}]}
  x: {do: [{compute: look}]}
workflow: {start: web, unique: [order_id]}
expect: {once: [parcel]}

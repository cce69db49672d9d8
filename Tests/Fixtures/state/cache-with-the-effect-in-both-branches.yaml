# check: PASS
# The parcel leaves after a hit and after a miss.
rows: {mark: {by: user_id, in: shop, memory: true, expires: 1m}}
channels:
  orders: {kind: queue, retention: forever, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: orders}]}
  shop: {trigger: orders, do: [{read: mark, found: [{effect: parcel, key: order_id}], missing: [{call: x}, {write: mark}, {effect: parcel, key: order_id}]}]}
  x: {do: [{compute: look}]}
workflow: {start: web, unique: [order_id]}
expect: {once: [parcel]}

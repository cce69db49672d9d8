# check: FAIL LOST
# After an outage of `shop` the hold has expired. The callee tells that by an error, and the parcel is never sent.
rows:
  hold: {by: order_id, expires: 5m}
channels:
  orders: {kind: queue, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{call: api, retry: 3}]}
  api: {do: [{tx: [{write: hold, to: found}, {send: orders}]}]}
  shop: {trigger: orders, do: [{call: store, on_error: {Gone: [{stop: late}]}}, {effect: parcel, key: order_id}]}
  store: {do: [{read: hold, missing: [{fail: Gone}]}]}
workflow: {unique: [order_id]}
expect: {once: [parcel]}

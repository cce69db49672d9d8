# check: FAIL DIVERGE
# The shop and the desk both read the open order, and both act.
rows:
  order: {by: order_id, states: [open, shipped, cancelled], initial: open}
nodes:
  web: {kind: client, do: [{call: shop}]}
  desk: {kind: client, do: [{call: support}]}
  shop: {do: [{read: order, is: {cancelled: [{stop: x}]}}, {effect: parcel, key: parcel_id}, {write: order, from: [open], to: shipped, else: []}]}
  support: {do: [{read: order, is: {shipped: [{stop: x}]}}, {effect: refund, key: refund_id}, {write: order, from: [open], to: cancelled, else: []}]}
workflow: {unique: [order_id]}
expect: {exclusive: [[parcel, refund]]}

# A payment can come just as its order expires.
name: late
rows:
  order: {by: order_id, states: [open, paid, expired], initial: open}
nodes:
  buyer: {kind: client, do: [{call: shop}]}
  shop: {concurrency: 4, do: [{write: order, from: [open], to: paid, else: [{fail: too late}]}, {effect: parcel, key: order_id}]}
  expiry: {trigger: every 5m, do: [{scan: order, in: [open], older: 30m, do: [{write: order, to: expired}]}]}
expect: {implies: [{if: {order: expired}, not: parcel}]}

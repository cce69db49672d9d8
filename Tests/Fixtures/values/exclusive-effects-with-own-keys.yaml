# check: FAIL DIVERGE
# One order is both shipped and refunded, although each effect has a key of its own.
rows:
  order: {by: order_id, states: [open, shipped, cancelled], initial: open}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - tx:
        - choose:
            ship: [{write: order, to: shipped}, {write: parcel, key: parcel_id}]
            cancel: [{write: order, to: cancelled}, {write: refund, key: refund_id}]
expect: {exclusive: [[parcel, refund]]}

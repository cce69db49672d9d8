name: every-order-ships
channels:
  orders: {kind: topic, dlq: true, redrive: support}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - tx: [{write: order}, {publish: orders}]
  packer:
    trigger: orders
    do:
      - {effect: parcel, key: order_id}
expect:
  once: [order, parcel]
  all_or_none: [[order, parcel]]

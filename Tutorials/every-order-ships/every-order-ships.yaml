name: every-order-ships
channels:
  orders: {kind: topic, dlq: true, redrive: support}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - {write: order}
      - {publish: orders}
  packer:
    trigger: orders
    ack: before
    do:
      - {effect: parcel}
expect:
  once: [order, parcel]
  all_or_none: [[order, parcel]]

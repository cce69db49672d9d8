# The outbox sends at least once, the inbox lets each order in at most once.
name: order-and-parcel
summary: Every order gets a parcel, and every parcel has an order.
channels:
  orders: {kind: topic, dlq: true, redrive: support}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - tx: [write: order, publish: orders]
  packer:
    trigger: orders
    do:
      - tx: [{write: parcel, key: order_id}]

expect: {once: [order, parcel]}
scenarios:
  calm: {summary: Nobody dies., outcome: []}

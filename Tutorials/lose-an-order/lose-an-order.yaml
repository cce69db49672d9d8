name: lose-an-order
channels:
  orders: {kind: queue, dlq: true, redrive: support}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  packer:
    trigger: orders
    ack: before
    do:
      - {compute: label, takes: 2s}
      - {effect: parcel, key: order_id}
expect: {once: [parcel]}

nodes:
  web: {kind: client, concurrency: 2, do: [{call: shop}]}
  shop:
    concurrency: 2
    do:
      - {read: paid, row: order_id, found: [{stop: done before}]}
      - {write: paid, row: order_id}
expect: {once: [{paid: order_id}]}

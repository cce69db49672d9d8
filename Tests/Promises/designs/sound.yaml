name: sound
nodes:
  web: {kind: client, do: [{call: shop, key: order_id, retry: 5}]}
  shop: {work: idempotent, do: [{write: order, key: order_id}]}
expect: {once: [order]}

name: shop
channels:
  orders: {product: celery_redis}
nodes:
  web: {kind: client, do: [{call: shop, timeout: 10s}]}
  shop: {concurrency: 100, do: [{send: orders}]}
  worker: {trigger: orders, do: [{call: pay.charge, timeout: 10s}]}
  pay:
    concurrency: 100
    handlers:
      charge: [{effect: charge}]
expect: {once: [charge]}

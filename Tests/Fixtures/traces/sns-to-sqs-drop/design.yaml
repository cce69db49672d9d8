name: shop
channels:
  orders: {product: sns_sqs, lease: 3s, dlq: true, max_deliveries: 2}
nodes:
  web: {kind: client, do: [{call: shop, timeout: 10s}]}
  shop: {concurrency: 100, do: [{publish: orders}]}
  worker: {trigger: orders, do: [{call: pay.charge, timeout: 10s}]}
  mailer: {trigger: orders, do: [{call: pay.email, timeout: 10s}]}
  pay:
    concurrency: 100
    handlers:
      charge: [{effect: charge}]
      email: [{effect: email}]
expect: {once: [charge, email]}

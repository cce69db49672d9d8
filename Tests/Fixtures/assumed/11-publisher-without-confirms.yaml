# RabbitMQ's clients ask for no confirmation by default. What they send as the broker dies is lost, with no error.
channels:
  mails: {product: rabbitmq, counts: all, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {do: [{send: mails}]}
  mailer: {trigger: mails, do: [{effect: receipt, key: order_id}]}
expect: {once: [receipt]}

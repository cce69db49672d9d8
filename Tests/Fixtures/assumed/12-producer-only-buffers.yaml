# Kafka's send() returns before the record has left the process.
channels:
  mails: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {do: [{publish: mails}]}
  mailer: {trigger: mails, do: [{effect: receipt, key: order_id}]}
expect: {once: [receipt]}

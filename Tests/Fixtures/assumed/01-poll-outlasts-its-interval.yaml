# A poll returns up to 500 records. At 2 s each, a backlog of more than 150 outlasts the five minutes, and is never committed.
channels:
  orders: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, latency: 2s, do: [{effect: invoice, key: order_id}]}
expect: {once: [invoice], rides_out: {billing: 1h}}

# check: PASS
# 500 calls of about 20 ms fit into five minutes.
channels:
  orders: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, do: [{call: pay, key: order_id}]}
  pay: {do: [{effect: charge, key: order_id}]}
expect: {once: [charge]}

# check: PASS
# Two orders of one user share the entry, and may both fill it.
rows:
  cached: {by: user_id, in: billing, memory: true, expires: 1m}
channels:
  orders: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: orders}]}
  billing:
    trigger: orders
    concurrency: 2
    do: [{read: cached, missing: [{call: prices}, {write: cached}]}, {effect: charge, key: order_id}]
  prices: {do: [{compute: look_up}]}
expect: {once: [charge]}

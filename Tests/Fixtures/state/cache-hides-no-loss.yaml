# check: FAIL LOST recordGone
# A filled cache is no effect.
rows:
  cached: {by: user_id, in: billing, memory: true, expires: 1m}
channels:
  orders: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: orders}]}
  billing:
    trigger: orders
    ack: before
    do: [{read: cached, missing: [{call: prices}, {write: cached}]}, {effect: charge, key: order_id}]
  prices: {kind: external}
expect: {once: [charge]}

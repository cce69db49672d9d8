# Ten nodes for `headway load`: calls with retries three deep, a cache, and a queue.
channels:
  mails: queue
nodes:
  web: {kind: client, do: [{call: gateway, timeout: 3s, retry: 1}]}
  gateway: {concurrency: 100, latency: 1ms, do: [{call: auth}, {call: shop, timeout: 2s}]}
  auth: {concurrency: 10, latency: ~5ms, do: [{read: session}]}
  shop:
    concurrency: 30
    do: [{call: catalog, cache: {hits: 90%, keys: 200}}, {call: stock}, {call: pay, retry: 2}, {send: mails}]
  catalog: {concurrency: 4, latency: ~20ms, do: [{call: database}]}
  database: {concurrency: 4, latency: ~10ms, do: [{read: product}]}
  stock: {concurrency: 4, latency: ~10ms, do: [{write: hold, key: order_id}]}
  pay: {concurrency: 6, latency: 5ms, do: [{call: bank, key: order_id}]}
  bank: {kind: external, idempotency: true, concurrency: 100, latency: ~50ms}
  mailer: {trigger: mails, concurrency: 10, latency: ~20ms, do: [{effect: mail, key: order_id}]}
expect:
  answers: [{of: web, within: 1s}]

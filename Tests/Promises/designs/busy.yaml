# Retries keep it down after one pause.
name: busy
channels:
  mails: {kind: queue}
nodes:
  web: {kind: client, do: [{call: shop, timeout: 2s, retry: 2}]}
  shop: {concurrency: 4, do: [{call: pay, timeout: 1s, retry: 2}, {send: mails}]}
  pay: {latency: 100ms, concurrency: 1, do: [{effect: charge, key: order_id}]}
  mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
expect:
  answers: [{of: web, within: 500ms, recovers: 10s}]
scenarios:
  steady: {load: ~2/s for 10s}
  pay-stops: {load: 5/s for 40s, faults: [{pause: pay, at: 5s, for: 10s}]}

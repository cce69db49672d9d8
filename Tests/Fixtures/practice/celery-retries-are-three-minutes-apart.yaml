# check: FAIL rides_out
# Celery waits 180 s between the attempts of a task (`default_retry_delay`), so five are over after 12 minutes.
channels:
  invoices: {product: celery_redis, log: {protocol: ideal}, max_deliveries: 5, dlq: true, redrive: billing}
nodes:
  web: {kind: client, do: [{send: invoices}]}
  worker: {trigger: invoices, ack: after, concurrency: 1, do: [{call: pay, key: invoice_id}]}
  pay: {do: [{effect: charge, key: invoice_id}]}
expect: {once: [charge], rides_out: {pay: 1h}}

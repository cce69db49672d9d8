# The only retry has no countdown. It comes after an outage of 160 s, since `default_retry_delay` is 180 s.
horizon: 5m
channels:
  letters: {product: celery_redis, max_deliveries: 2}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: fetch, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  retry-default-outlasts-outage:
    faults:
      - {down: bank, at: 0s, for: 160s}

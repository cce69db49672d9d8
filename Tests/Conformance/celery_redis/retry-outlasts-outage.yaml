# The task retries with a countdown, which carries it over an outage.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: celery_redis, max_deliveries: 2, backoff: 4s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: fetch, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  retry-outlasts-outage:
    faults:
      - {down: bank, at: 0s, for: 2s}

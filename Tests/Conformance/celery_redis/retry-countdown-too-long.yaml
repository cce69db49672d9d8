# The countdown of a retry is longer than the visibility timeout.
#| exploratory: true
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s, max_deliveries: 2, backoff: 7s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: fetch, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  retry-countdown-too-long:
    faults:
      - {down: bank, at: 0s, for: 1s}

# The task retries twice, and throws every time.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: celery_redis, max_deliveries: 3, backoff: 500ms}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: fetch, do: [{effect: mail}]}
scenarios:
  retries-used-up:
    faults:
      - {poison: mailer/mail}

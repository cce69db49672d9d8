# A countdown is longer than the visibility timeout.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters, delay: 6s}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  countdown-too-long:
    faults: []

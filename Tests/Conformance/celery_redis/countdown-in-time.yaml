# A countdown is shorter than the visibility timeout.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 20s}
nodes:
  shop: {kind: client, do: [{send: letters, delay: 3s}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  countdown-in-time:
    faults: []

# A worker with the default early acknowledgement is killed between two effects.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  killed-between-effects:
    faults:
      - {crash: mailer/1, after: mail}

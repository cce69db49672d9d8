# A worker with the default early acknowledgement is killed before the work.
horizon: 30s
channels:
  letters: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, latency: 500ms, do: [{effect: mail}]}
scenarios:
  killed-early-ack:
    faults:
      - {crash: mailer/1, before: mail}

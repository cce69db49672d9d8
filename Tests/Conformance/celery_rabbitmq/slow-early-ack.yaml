# With the default early acknowledgement, a task outlasts the consumer timeout.
#| exploratory: true
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_rabbitmq, max_hold: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-early-ack:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}

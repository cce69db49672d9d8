# With task_acks_late, one run outlasts the consumer timeout.
#| exploratory: true
#| real: {sweep: 500ms, exits: true}
horizon: 30s
channels:
  letters: {product: celery_rabbitmq, max_hold: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  slow-late-ack:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}

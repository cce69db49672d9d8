# A countdown is longer than the consumer timeout, and nothing restarts a worker that exits.
#| real: {sweep: 500ms, exits: true}
horizon: 15s
channels:
  letters: {product: celery_rabbitmq, max_hold: 3s}
nodes:
  shop: {kind: client, do: [{send: letters, delay: 10s}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  countdown-too-long:
    faults: []

# One delivery outlasts the consumer timeout.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: rabbitmq, max_hold: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  consumer-timeout:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}

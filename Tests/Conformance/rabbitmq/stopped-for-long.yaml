# With a heartbeat timeout of 2 s, a consumer is stopped for 12 s.
horizon: 30s
channels:
  letters: {product: rabbitmq, lease: 6s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  stopped-for-long:
    faults:
      - {pause: mailer/1, before: mail, for: 12s}

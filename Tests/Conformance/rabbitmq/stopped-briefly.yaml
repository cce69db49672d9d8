# With a heartbeat timeout of 4 s, a consumer is stopped for 5 s.
horizon: 30s
channels:
  letters: {product: rabbitmq, lease: 12s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  stopped-briefly:
    faults:
      - {pause: mailer/1, before: mail, for: 5s}

# With the default heartbeat timeout of 60 s, a consumer is stopped for 100 s.
horizon: 30s
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  stopped-100s-default-heartbeat:
    faults:
      - {pause: mailer/1, before: mail, for: 100s}

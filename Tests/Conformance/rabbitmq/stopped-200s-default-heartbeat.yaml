# With the default heartbeat timeout of 60 s, a consumer is stopped for 200 s.
horizon: 30s
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  stopped-200s-default-heartbeat:
    faults:
      - {pause: mailer/1, before: mail, for: 200s}

# The broker is killed while a consumer works, so the acknowledgement has no channel.
#| exploratory: true
horizon: 60s
channels:
  letters: {product: rabbitmq_classic}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 10s, do: [{effect: mail}]}
scenarios:
  broker-killed-during-work:
    faults:
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}

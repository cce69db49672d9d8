# A server with the default configuration is killed while the consumer works on its only entry.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, latency: 8s, do: [{effect: mail}]}
scenarios:
  default-server-killed-during-work:
    faults:
      - {crash: letters/broker, at: 2s}
      - {crash: letters/log/1, at: 2s}

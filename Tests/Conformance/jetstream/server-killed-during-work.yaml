# The server is killed and is back while the consumer works, well within AckWait.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, latency: 10s, do: [{effect: mail}]}
scenarios:
  server-killed-during-work:
    faults:
      - {crash: letters/broker, at: 2s}
      - {crash: letters/log/1, at: 2s}

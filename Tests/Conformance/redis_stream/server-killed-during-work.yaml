# A server with an append-only file is killed and is back while the consumer works.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1, sync: 1s, unsynced: cache}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, latency: 8s, do: [{effect: mail}]}
scenarios:
  server-killed-during-work:
    faults:
      - {crash: letters/broker, at: 2s}
      - {crash: letters/log/1, at: 2s}

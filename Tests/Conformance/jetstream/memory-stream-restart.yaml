# A stream in memory, and the server is killed.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, log: {protocol: raft, replicas: 1, sync: never, unsynced: memory}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  memory-stream-restart:
    faults:
      - {down: mailer, at: 0s, for: 10s}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}

# The server has an append-only file and is killed with three unread entries.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1, sync: 1s, unsynced: cache}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  server-killed-append-only:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}

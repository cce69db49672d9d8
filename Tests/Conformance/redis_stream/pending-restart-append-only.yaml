# A dead consumer has an entry pending when a server with an append-only file is killed.
horizon: 10s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1, sync: 1s, unsynced: cache}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  pending-restart-append-only:
    faults:
      - {crash: mailer/1, before: mail}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}

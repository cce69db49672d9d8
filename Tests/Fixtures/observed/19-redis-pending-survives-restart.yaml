# Observed on Redis 8.8.0, redis-py 8.2.1: with appendonly, the entry of a dead consumer stayed pending after kill -9 of the server, and nobody got it.
channels:
  letters: {product: redis_stream, start: earliest, partitions: 1, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  pending-entry-after-server-restart:
    faults: [{crash: mailer/1, before: mail}, {crash: letters/broker, at: 5s}, {crash: letters/log/1, at: 5s}]
    outcome: [STUCK]

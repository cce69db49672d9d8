# Redis has an append-only file and is killed with three waiting tasks.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: celery_redis, log: {protocol: raft, replicas: 1, sync: 1s, unsynced: cache}}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  server-killed-append-only:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}

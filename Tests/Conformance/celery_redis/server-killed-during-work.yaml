# With task_acks_late, Redis with an append-only file is killed and is back while the task runs.
#| exploratory: true
#| real: {sweep: 500ms}
horizon: 60s
channels:
  letters: {product: celery_redis, log: {protocol: raft, replicas: 1, sync: 1s, unsynced: cache}, lease: 20s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: after, latency: 10s, do: [{effect: mail}]}
scenarios:
  server-killed-during-work:
    faults:
      - {crash: letters/broker, at: 2s}
      - {crash: letters/log/1, at: 2s}

# A consumer sends XACK first, and is killed before the work.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, ack: before, do: [{effect: mail}]}
scenarios:
  acknowledged-first:
    faults:
      - {crash: mailer/1, before: mail}

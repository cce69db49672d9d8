# A consumer is killed between the work and XACK. The effect has a key.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail, key: id}]}
scenarios:
  killed-after-keyed-work:
    faults:
      - {crash: mailer/1, after: mail}

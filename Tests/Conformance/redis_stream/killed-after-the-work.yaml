# A consumer is killed between the work and XACK, and another claims its entry.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  killed-after-the-work:
    faults:
      - {crash: mailer/1, after: mail}

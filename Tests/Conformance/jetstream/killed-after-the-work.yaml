# A consumer is killed between the work and the acknowledgement.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  killed-after-the-work:
    faults:
      - {crash: mailer/1, after: mail}

# A consumer acknowledges first, and is killed before the work.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, ack: before, do: [{effect: mail}]}
scenarios:
  acknowledged-first:
    faults:
      - {crash: mailer/1, before: mail}

# MaxDeliver is 1, and the consumer is killed before the work.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s, max_deliveries: 1}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  killed-on-last-delivery:
    faults:
      - {crash: mailer/1, before: mail}

# MaxAge passes while a dead consumer holds the message.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 8s, retention: 3s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  expires-pending:
    faults:
      - {crash: mailer/1, before: mail}

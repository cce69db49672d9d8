# The only consumer is killed and stays away for several AckWaits. MaxDeliver is 2.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s, max_deliveries: 2}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  away-uses-no-delivery:
    faults:
      - {crash: mailer, before: mail, restart: 9s}

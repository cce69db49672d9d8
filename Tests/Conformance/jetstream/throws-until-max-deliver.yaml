# The handler always throws, until MaxDeliver.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, max_deliveries: 3}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  throws-until-max-deliver:
    faults:
      - {poison: mailer/mail}

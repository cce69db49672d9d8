# The handler throws between its two effects, until MaxDeliver.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, max_deliveries: 2}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}, {effect: archive}]}
scenarios:
  throws-after-first-effect:
    faults:
      - {poison: mailer/archive}

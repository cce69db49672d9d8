# The handler always throws, and there is no MaxDeliver.
horizon: 10s
channels:
  letters: {product: jetstream, partitions: 1}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, latency: 500ms, do: [{effect: mail}]}
scenarios:
  throws-without-limit:
    faults:
      - {poison: mailer/mail}

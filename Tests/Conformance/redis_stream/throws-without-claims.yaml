# The handler throws, and nothing claims the entry.
horizon: 10s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  throws-without-claims:
    faults:
      - {poison: mailer/mail}

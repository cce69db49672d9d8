# A consumer is killed before the work. Nothing claims its entry.
horizon: 10s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  killed-without-claims:
    faults:
      - {crash: mailer/1, before: mail}

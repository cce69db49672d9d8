# The sender misses the reply to XADD and sends again.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  lost-reply-to-xadd:
    faults:
      - {drop: letters -> shop}

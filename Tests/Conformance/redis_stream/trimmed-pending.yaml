# MAXLEN trims the pending entry of a dead consumer before it is claimed.
#| exploratory: true
#| limit:
#|   model: []
#|   because: >-
#|     The model's `max_waiting` never drops a pending entry. `MAXLEN` trims those, too.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 8s, max_waiting: 1, overflow: drop_oldest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  trimmed-pending:
    load: {count: 2, every: 4s}
    faults:
      - {crash: mailer/1, before: mail}

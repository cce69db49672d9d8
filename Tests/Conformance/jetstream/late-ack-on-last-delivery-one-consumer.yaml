# MaxDeliver is 1. The only delivery outlasts AckWait while nothing pulls, and then succeeds.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s, max_deliveries: 1}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  late-ack-on-last-delivery-one-consumer:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}

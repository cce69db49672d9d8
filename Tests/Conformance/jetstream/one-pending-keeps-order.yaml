# With MaxAckPending 1, a newer message waits for the one that a dead consumer held.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 8s, fifo: true}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  one-pending-keeps-order:
    load: {count: 2, every: 3s, same: [customer]}
    faults:
      - {crash: mailer, before: mail}

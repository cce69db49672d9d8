# A restarted consumer gets a newer message before AckWait has passed for the older one.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 8s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  redelivery-is-overtaken:
    load: {count: 2, every: 3s, same: [customer]}
    faults:
      - {crash: mailer, before: mail}

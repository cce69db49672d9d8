# A restarted consumer reads newer entries before the old one is idle for long enough.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 8s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  claimed-entry-is-overtaken:
    load: {count: 2, every: 3s, same: [customer]}
    faults:
      - {crash: mailer, before: mail}

# The server is killed with three unread messages.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  server-killed:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}

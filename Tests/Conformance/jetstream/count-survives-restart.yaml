# MaxDeliver is 3, and a fourth delivery would succeed. The server is killed after the second.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 6s, max_deliveries: 3, backoff: [3s]}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  count-survives-restart:
    faults:
      - {drop: mailer -> bank, nth: 1}
      - {drop: mailer -> bank, nth: 2}
      - {drop: mailer -> bank, nth: 3}
      - {crash: letters/broker, at: 6500ms}
      - {crash: letters/log/1, at: 6500ms}

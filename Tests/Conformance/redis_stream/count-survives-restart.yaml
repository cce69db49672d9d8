# The consumer parks an entry after three deliveries, by the count of XPENDING. The server is killed after the second; a
# fourth would succeed.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1, sync: 1s, unsynced: cache}, lease: 4s, max_deliveries: 3, dlq: true}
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
      - {crash: letters/broker, at: 6s}
      - {crash: letters/log/1, at: 6s}

# The first delivery fails after AckWait, when the second is at work elsewhere and takes its time.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 4s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, concurrency: 1, do: [{call: bank, timeout: 5s}]}
  bank: {latency: 3s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  late-rejection:
    faults:
      - {drop: mailer -> bank}

# Rejections with a delay that is longer than AckWait carry a message over an outage.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s, max_deliveries: 2, backoff: [8s]}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  delayed-rejection-outlasts-outage:
    faults:
      - {down: bank, at: 0s, for: 5s}

# Two deliveries fail, and MaxDeliver allows a third.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, max_deliveries: 3}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  last-delivery-succeeds:
    faults:
      - {drop: mailer -> bank, nth: 1}
      - {drop: mailer -> bank, nth: 2}

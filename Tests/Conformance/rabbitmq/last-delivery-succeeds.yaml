# Two deliveries are rejected, and the limit allows a third.
horizon: 30s
channels:
  letters: {product: rabbitmq, counts: all, max_deliveries: 3, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  last-delivery-succeeds:
    faults:
      - {drop: mailer -> bank, nth: 1}
      - {drop: mailer -> bank, nth: 2}

# With a prefetch count of 1, the first of three messages is requeued once.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq_classic}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: {letters: {prefetch: 0}}, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  nacked-keeps-its-place:
    load: {count: 3, every: 100ms, same: [customer]}
    faults:
      - {drop: mailer -> bank, nth: 1}

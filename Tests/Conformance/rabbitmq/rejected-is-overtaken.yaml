# Without a prefetch limit, the first of three messages is rejected once.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq, counts: all}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  rejected-is-overtaken:
    load: {count: 3, every: 100ms, same: [customer]}
    faults:
      - {drop: mailer -> bank, nth: 1}

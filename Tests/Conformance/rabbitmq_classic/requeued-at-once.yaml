# The only consumer is killed and restarts while newer messages arrive.
horizon: 4m
channels:
  letters: {product: rabbitmq_classic}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  requeued-at-once:
    load: {count: 3, every: 2s, same: [customer]}
    faults:
      - {crash: mailer, before: mail}

# The consumer is killed in both deliveries that the limit allows.
horizon: 8m
channels:
  letters: {product: rabbitmq, max_deliveries: 2, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  crashes-use-deliveries:
    faults:
      - {crash: mailer, before: mail}
      - {crash: mailer, before: mail, nth: 2}

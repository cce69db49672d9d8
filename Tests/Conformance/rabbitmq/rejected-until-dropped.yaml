# The handler always throws and calls basic.reject. The queue has the default limit.
horizon: 30s
channels:
  letters: {product: rabbitmq, counts: all}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  rejected-until-dropped:
    faults:
      - {poison: mailer/mail}

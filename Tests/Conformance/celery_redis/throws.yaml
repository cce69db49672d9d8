# The task throws.
horizon: 30s
channels:
  letters: {product: celery_redis}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  throws:
    faults:
      - {poison: mailer/mail}

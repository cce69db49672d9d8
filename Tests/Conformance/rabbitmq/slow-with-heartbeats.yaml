# A consumer works for longer than three heartbeat timeouts, and sends heartbeats meanwhile.
horizon: 30s
channels:
  letters: {product: rabbitmq, lease: 6s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-with-heartbeats:
    faults:
      - {slow: mailer/1, by: 12s, for: 1s}

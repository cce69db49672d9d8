# The work blocks the thread that sends heartbeats, once, for longer than three timeouts.
#| exploratory: true
#| real: {blocking: true}
horizon: 30s
channels:
  letters: {product: rabbitmq, lease: 6s, max_hold: 6s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  blocked-connection:
    faults:
      - {slow: mailer/1, by: 12s, for: 1s}

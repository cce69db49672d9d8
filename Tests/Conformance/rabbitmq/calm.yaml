# Three messages, two consumers and no fault.
horizon: 30s
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  calm:
    load: {count: 3, every: 100ms}
    faults: []

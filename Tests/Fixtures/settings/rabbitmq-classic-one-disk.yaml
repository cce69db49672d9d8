# The queue has no second replica.
channels:
  containers: {product: rabbitmq_classic}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, do: [{effect: permit}]}
scenarios:
  disk-lost:
    faults: [{down: customs, for: 1m}, {crash: containers/log/1, at: 10s, disk: wipe}, {crash: containers/broker, at: 10s}]
    outcome: [LOST]

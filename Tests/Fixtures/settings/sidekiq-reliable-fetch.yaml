# The job stays until it is done.
channels:
  containers: {product: sidekiq}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, ack: after, do: [{effect: permit}]}
scenarios:
  dies-before:
    faults: [{crash: customs, before: permit}]
    outcome: []

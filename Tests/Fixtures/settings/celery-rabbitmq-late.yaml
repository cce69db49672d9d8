# With late acknowledgement a killed worker loses nothing, and a task that fails is not tried again.
channels:
  jobs: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, ack: after, instances: 2, do: [{effect: mail}]}
scenarios:
  dies-before:
    faults: [{crash: worker/1, before: mail, restart: never}]
    outcome: []
  always-fails:
    faults: [{poison: worker/mail}]
    outcome: [LOST]
  slow-once:
    faults: [{slow: worker/1, by: 40m, for: 1s}]
    outcome: [DUP]

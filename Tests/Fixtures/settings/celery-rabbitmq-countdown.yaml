# A countdown of 45 minutes stops one worker of two.
horizon: 1h
channels:
  jobs: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: jobs, delay: 45m}]}
  worker: {trigger: jobs, instances: 2, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: []
  the-other-is-gone:
    faults: [{crash: worker/2, at: 1s, restart: never}]
    outcome: [STUCK]

# Poison is retried for a day, so its run is saved without its actions.
name: endless
channels:
  jobs: {product: sqs, retention: 1d}
nodes:
  web: {kind: client, do: [{send: jobs, key: id}]}
  worker: {trigger: jobs, do: [{effect: label, key: id}]}
expect: {once: [label]}

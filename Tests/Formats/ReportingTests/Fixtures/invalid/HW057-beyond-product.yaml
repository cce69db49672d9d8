channels: {jobs: {product: sqs}}
nodes:
  web: {kind: client, do: [{send: jobs, delay: 1h}]}
  worker: {trigger: jobs, do: [{effect: reminder, key: order_id}]}
expect: {once: [reminder]}

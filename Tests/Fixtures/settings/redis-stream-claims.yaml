# With a lease, another reader claims the entry.
channels:
  containers: {product: redis_stream, start: earliest, lease: 2m}
nodes:
  port: {kind: client, do: [{publish: containers}]}
  customs: {trigger: containers, instances: 2, do: [{effect: permit}]}
scenarios:
  one-never-returns:
    faults: [{crash: customs/1, before: permit, restart: never}]
    outcome: []
  dies-before:
    faults: [{crash: customs, before: permit}]
    outcome: []

# Without a fault nothing comes twice.
channels:
  containers: {kind: topic, partitions: 6}
nodes:
  port: {kind: client, do: [{publish: containers}]}
  customs: {trigger: {containers: {commit: 5s}}, instances: 3, latency: 100s, do: [{effect: permit}]}
scenarios:
  calm:
    load: {count: 24, every: 1ms}
    faults: []
    outcome: []
  one-off:
    load: {count: 24, every: 1ms}
    faults: [{down: customs/1, for: 2h}]
    outcome: []

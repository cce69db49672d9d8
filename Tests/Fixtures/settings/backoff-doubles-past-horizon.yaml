# A wait that began during the outage is waited for.
horizon: 1h
channels:
  containers: {kind: queue, backoff: 1s}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, do: [{call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  registry-off-for-2h:
    faults: [{down: registry, at: 0s, for: 2h}]
    outcome: []
  registry-off-for-140m:
    faults: [{down: registry, at: 0s, for: 140m}]
    outcome: []

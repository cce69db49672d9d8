# Two retries come five minutes apart.
nodes:
  port: {kind: client, do: [{call: customs, await: false, reliable: true}]}
  customs: {engine: airflow, retry: 2, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  registry-off-for-8m:
    faults: [{down: registry, at: 0s, for: 8m}]
    outcome: []
  registry-off-for-12m:
    faults: [{down: registry, at: 0s, for: 12m}]
    outcome: [SAGA]

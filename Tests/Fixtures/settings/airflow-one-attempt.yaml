# Nothing is retried unless asked for.
nodes:
  garage: {kind: client, do: [{call: insurer, await: false, reliable: true}]}
  insurer: {engine: airflow, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: refund}]}
scenarios:
  registry-off-for-2s:
    faults: [{down: registry, at: 0s, for: 2s}]
    outcome: [SAGA]

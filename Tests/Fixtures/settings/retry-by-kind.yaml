# Refusals are retried, time-outs are not.
nodes:
  port: {kind: client, do: [{call: customs, await: false, reliable: true}]}
  customs: {engine: dbos, timeout: 1s, do: [{write: file}, {call: registry, retry: {refused: 5, timeout: 0}}]}
  registry: {do: [{effect: permit}]}
scenarios:
  registry-off-for-10s:
    faults: [{down: registry, at: 0s, for: 10s}]
    outcome: []
  request-lost:
    faults: [{drop: customs -> registry}]
    outcome: [SAGA]

# Only the named error has a fallback.
nodes:
  school: {kind: client, do: [{call: office, await: false, reliable: true}]}
  office: {engine: dbos, timeout: 1s, do: [{write: file}, {call: registry, on_error: {timeout: [{write: note}]}}]}
  registry: {do: [{effect: certificate}]}
scenarios:
  registry-off-for-10s:
    faults: [{down: registry, at: 0s, for: 10s}]
    outcome: [SAGA]
  request-lost:
    faults: [{drop: office -> registry}]
    outcome: []

# The text of the failure picks the steps.
nodes:
  garage: {kind: client, do: [{call: insurer, await: false, reliable: true}]}
  insurer: {engine: dbos, do: [{call: registry, on_error: {Full: [{write: note}]}}]}
  registry: {instances: 2, do: [{fail: Full}]}
scenarios:
  calm:
    faults: []
    outcome: []

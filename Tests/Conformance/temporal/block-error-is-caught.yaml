# An activity throws a non-retryable error, which the workflow catches.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - {effect: reserve, undo: {effect: release}}
      - {do: [{effect: invoice}, {fail: declined}], retry: 3, on_error: {declined: [{effect: letter}]}}
      - {effect: archive}
scenarios:
  block-error-is-caught:
    faults: []

# The deadline passes while a service works on the request.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - {call: bank, within: 4s, on_error: {timeout: [{effect: apology}]}}
  bank: {kind: external, concurrency: 10, do: [{effect: charge}]}
scenarios:
  deadline-during-a-call:
    faults:
      - {slow: bank, by: 8s, for: 1h}

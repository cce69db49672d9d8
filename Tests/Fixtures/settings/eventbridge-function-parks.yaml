# The function's own dead-letter queue takes what fails three times.
channels:
  bus: {product: eventbridge}
nodes:
  web: {kind: client, do: [{publish: bus}]}
  billing: {kind: function, trigger: {bus: {dlq: true}}, do: [{call: bank, key: id}]}
  bank: {do: [{effect: charge, key: id}]}
scenarios:
  bank-off-for-10m:
    faults: [{down: bank, at: 0s, for: 10m}]
    outcome: [PARKED]

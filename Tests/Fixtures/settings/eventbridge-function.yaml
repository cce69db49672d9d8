# Lambda queues the event, so the rule's retries and its dead-letter queue do not cover the function's errors.
channels:
  bus: {product: eventbridge, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{publish: bus}]}
  billing: {kind: function, trigger: bus, do: [{call: bank, key: id}]}
  bank: {do: [{effect: charge, key: id}]}
scenarios:
  bank-off-for-2m:
    faults: [{down: bank, at: 0s, for: 2m}]
    outcome: []
  bank-off-for-10m:
    faults: [{down: bank, at: 0s, for: 10m}]
    outcome: [LOST]
  throttled-for-10m:
    faults: [{down: billing, at: 0s, for: 10m}]
    outcome: []

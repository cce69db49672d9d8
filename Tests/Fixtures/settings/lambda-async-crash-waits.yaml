# A crash costs one attempt.
channels:
  grades: {product: lambda_async, max_deliveries: 1}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, kind: function, do: [{effect: certificate}]}
scenarios:
  dies-before:
    faults: [{crash: office, before: certificate}]
    outcome: [LOST]

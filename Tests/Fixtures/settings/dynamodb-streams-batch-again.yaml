# The position moves after a whole batch.
channels:
  grades: {product: dynamodb_streams, start: earliest, partitions: 1}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, kind: function, do: [{effect: certificate}]}
scenarios:
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: office, before: certificate, nth: 3}]
    outcome: [DUP]
  office-off-for-25h:
    faults: [{down: office, at: 0s, for: 25h}]
    outcome: [LOST]

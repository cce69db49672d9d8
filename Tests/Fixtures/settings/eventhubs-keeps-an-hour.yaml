# Records expire after an hour.
channels:
  grades: {product: eventhubs, start: earliest}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: {grades: {commit: record}}, do: [{effect: certificate}]}
scenarios:
  office-off-for-50m:
    faults: [{down: office, at: 0s, for: 50m}]
    outcome: []
  office-off-for-70m:
    faults: [{down: office, at: 0s, for: 70m}]
    outcome: [LOST]

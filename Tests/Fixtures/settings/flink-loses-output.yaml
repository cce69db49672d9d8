# Output that never arrives is not sent again.
channels:
  referrals: {kind: topic}
  results: topic
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: referrals, kind: stream, engine: flink, checkpoint: 10s, do: [{publish: results}]}
  printer: {trigger: results, do: [{effect: letter}]}
scenarios:
  output-lost:
    faults: [{drop: desk -> results}]
    outcome: [LOST]

# A restart publishes again.
channels:
  harvests: {kind: topic}
  results: topic
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: harvests, kind: stream, engine: spark, do: [{publish: results}]}
  printer: {trigger: results, do: [{effect: payout}]}
scenarios:
  dies:
    faults: [{crash: mill, after: results}]
    outcome: [DUP]

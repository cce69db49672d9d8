# A finished start is forgotten.
nodes:
  garage: {kind: client, do: [{call: insurer, retry: 1, key: case_id}]}
  insurer: {engine: temporal, do: [{effect: refund}]}
scenarios:
  answer-lost:
    faults: [{drop: insurer -> garage}]
    outcome: [DUP]

# A finished start is remembered.
nodes:
  farm: {kind: client, do: [{call: mill, retry: 1, key: case_id}]}
  mill: {engine: inngest, do: [{effect: payout}]}
scenarios:
  answer-lost:
    faults: [{drop: mill -> farm}]
    outcome: []

# A finished start is remembered.
nodes:
  port: {kind: client, do: [{call: customs, retry: 1, key: case_id}]}
  customs: {engine: dbos, do: [{effect: permit}]}
scenarios:
  answer-lost:
    faults: [{drop: customs -> port}]
    outcome: []

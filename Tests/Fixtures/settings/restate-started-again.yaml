# A finished start is remembered.
nodes:
  clinic: {kind: client, do: [{call: desk, retry: 1, key: case_id}]}
  desk: {engine: restate, do: [{effect: letter}]}
scenarios:
  answer-lost:
    faults: [{drop: desk -> clinic}]
    outcome: []

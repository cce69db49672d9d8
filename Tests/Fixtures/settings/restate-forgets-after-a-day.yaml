# A day ends the memory, whether or not the node restarts.
nodes:
  clinic: {kind: client, do: [{call: desk, retry: 1, key: case_id, backoff: 30h}]}
  desk: {engine: restate, do: [{effect: letter}]}
scenarios:
  answer-lost:
    faults: [{drop: desk -> clinic}]
    outcome: [DUP]
  restart-meanwhile:
    faults: [{drop: desk -> clinic}, {crash: desk, at: 20h}]
    outcome: [DUP]

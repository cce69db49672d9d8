# A finished start is remembered.
nodes:
  school: {kind: client, do: [{call: office, retry: 1, key: case_id}]}
  office: {engine: step_functions, do: [{effect: certificate}]}
scenarios:
  answer-lost:
    faults: [{drop: office -> school}]
    outcome: []

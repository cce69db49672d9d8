# A second start joins the run.
nodes:
  port: {kind: client, do: [{call: customs, retry: 3, timeout: 2s, key: case_id}]}
  customs: {engine: temporal, do: [{wait: 3s}, {effect: permit}]}
scenarios:
  calm:
    faults: []
    outcome: []

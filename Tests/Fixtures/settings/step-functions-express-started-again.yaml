# A finished start is forgotten.
nodes:
  hotel: {kind: client, do: [{call: cashier, retry: 1, key: case_id}]}
  cashier: {engine: step_functions_express, do: [{effect: bill}]}
scenarios:
  answer-lost:
    faults: [{drop: cashier -> hotel}]
    outcome: [DUP]

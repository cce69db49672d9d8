# The execution is stopped half done.
nodes:
  farm: {kind: client, do: [{call: mill, await: false}]}
  mill: {engine: step_functions_express, do: [{write: file}, {wait: 6m}, {effect: payout}]}
scenarios:
  calm:
    faults: []
    outcome: [PARTIAL]

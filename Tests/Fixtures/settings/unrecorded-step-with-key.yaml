# The key makes the repetition harmless.
nodes:
  farm: {kind: client, do: [{call: mill, await: false, reliable: true}]}
  mill: {engine: durable_functions, do: [{effect: payout, recorded: false, key: case_id}, {wait: 1h}, {write: file}]}
scenarios:
  calm:
    faults: []
    outcome: []

# A replay repeats the branches in a block that is not in the journal.
nodes:
  hotel: {kind: client, do: [{call: cashier, await: false, reliable: true}]}
  cashier:
    engine: temporal
    instances: 2
    do:
      - {do: [{read: guest, row: guest_id, missing: [{effect: bill}]}], recorded: false}
      - {write: file}
scenarios:
  calm:
    faults: []
    outcome: []
  dies:
    faults: [{crash: cashier/1, after: file}]
    outcome: [DUP]

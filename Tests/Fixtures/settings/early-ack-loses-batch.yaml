# The whole batch was acknowledged.
channels:
  stays: {kind: queue}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: {stays: {batch: 5}}, ack: before, do: [{effect: bill}]}
scenarios:
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: cashier, before: bill, nth: 3}]
    outcome: [LOST]
  third-of-five-fails:
    load: {count: 5, every: 1ms}
    faults: [{poison: cashier/bill, nth: 3}]
    outcome: [LOST]
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: []

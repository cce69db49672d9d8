# A crash takes the fetched records along.
channels:
  harvests: {kind: queue}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: {harvests: {batch: 5}}, ack: fetch, instances: 2, do: [{effect: payout}]}
scenarios:
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: mill, before: payout, nth: 3}]
    outcome: [LOST]
  calm:
    load: {count: 12, every: 1ms}
    faults: []
    outcome: []

# Two instances are at the same record at once.
channels:
  harvests: {kind: queue}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, instances: 2, work: transactional, do: [{write: file}, {write: payout}]}
scenarios:
  hangs-midway:
    faults: [{pause: mill/1, after: file, for: 2m}]
    outcome: []

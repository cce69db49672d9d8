# A closed connection brings the record back at once. A power failure closes none.
channels:
  jobs: {kind: queue, on_crash: requeue}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, do: [{effect: mail}]}
expect: {ordered: [{jobs: customer}]}
scenarios:
  killed:
    load: {count: 3, every: 2s, same: [customer]}
    faults: [{crash: worker, before: mail}]
    outcome: []
  power-fails:
    load: {count: 3, every: 2s, same: [customer]}
    faults: [{crash: worker, before: mail, disk: lose_unsynced}]
    outcome: [OOO]

# A reader that pulls gets the oldest record first: after a failure, and after an outage.
channels:
  jobs: {kind: queue, backoff: 0s}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: {jobs: {pull: true}}, do: [{call: bank}]}
  bank: {do: [{effect: mail}]}
expect: {ordered: [{jobs: customer}]}
scenarios:
  fails-once:
    load: {count: 3, every: 100ms, same: [customer]}
    faults: [{drop: worker -> bank}]
    outcome: []
  away-at-first:
    load: {count: 3, every: 2s, same: [customer]}
    faults: [{down: worker, at: 0s, for: 3s}]
    outcome: []

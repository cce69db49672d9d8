# Each copy of a record that timed out in the buffer runs. One that a paused consumer had not fetched is no copy.
channels:
  jobs: {kind: queue, lease: 2s, late_ack: accepted}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: {jobs: {prefetch: 3}}, ack: before, do: [{effect: mail}]}
scenarios:
  waits-behind-slow-work:
    load: {count: 2, every: 1ms}
    faults: [{slow: worker, by: 6s, for: 1s}]
    outcome: [DUP]
  paused-before-it-fetches:
    faults: [{pause: worker, at: 0s, for: 9s}]
    outcome: []

# A worker that pulls gets no copy of the record that it has.
channels:
  jobs: {kind: queue, lease: 2s, late_ack: accepted}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: {jobs: {pull: true}}, do: [{effect: mail}]}
scenarios:
  slow:
    faults: [{slow: worker, by: 4s, for: 1s}]
    outcome: []
  paused:
    faults: [{pause: worker, before: mail, for: 9s}]
    outcome: []
  dies-before:
    faults: [{crash: worker, before: mail}]
    outcome: []
  dies-after:
    faults: [{crash: worker, after: mail}]
    outcome: [DUP]
  ack-lost:
    faults: [{drop: worker -> jobs}]
    outcome: [DUP]

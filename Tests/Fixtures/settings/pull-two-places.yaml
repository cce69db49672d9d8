# An instance whose places are all taken pulls no copy. A free place does.
channels:
  jobs: {kind: queue, lease: 2s, late_ack: accepted}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: {jobs: {pull: true}}, concurrency: 2, latency: 1900ms, do: [{effect: mail}]}
scenarios:
  both-busy:
    load: {count: 2, every: 1500ms}
    faults: [{slow: worker, by: 1s, for: 1s}]
    outcome: []
  one-free:
    faults: [{slow: worker, by: 1s, for: 1s}]
    outcome: [DUP]

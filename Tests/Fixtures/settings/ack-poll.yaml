# A crash loses the record only after a commit. The partition stays in order meanwhile.
channels:
  jobs: {kind: topic, partitions: 1}
nodes:
  shop: {kind: client, do: [{publish: jobs}]}
  worker: {trigger: {jobs: {commit: 5s}}, ack: poll, instances: 2, latency: 8s, do: [{effect: mail}]}
expect: {ordered: [{jobs: customer}]}
scenarios:
  dies-before-the-commit:
    faults: [{crash: worker, at: 2s}]
    outcome: []
  dies-after-the-commit:
    faults: [{crash: worker, at: 6s}]
    outcome: [LOST]
  always-fails:
    faults: [{poison: worker/mail}]
    outcome: [LOST]
  first-is-slow:
    load: {count: 3, every: 2s, same: [customer]}
    faults: [{slow: worker/1, by: 1m, for: 1s}]
    outcome: []

# The wait before a retry is held like a delay.
channels:
  jobs: {kind: queue, lease: 2s, backoff: 7s, delays: consumer, late_ack: accepted}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, do: [{call: bank}]}
  bank: {do: [{effect: mail}]}
scenarios:
  fails-once:
    faults: [{down: bank, at: 0s, for: 1s}]
    outcome: [DUP]

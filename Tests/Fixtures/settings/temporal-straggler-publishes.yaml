# An attempt that has timed out still sends its message.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{send: jobs}]}
  mailer: {trigger: jobs, work: idempotent, do: [{effect: mail}]}
scenarios:
  slow-once:
    faults: [{slow: order, by: 10s, for: 1s}]
    outcome: [DUP]

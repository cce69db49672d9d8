# A run that resumes at its checkpoint repeats a transaction that has no inbox.
nodes:
  user: {kind: client, do: [{call: agent}]}
  agent:
    work: durable
    resume: checkpoint
    do: [{reply: ok}, {tx: [{write: ticket}], dedup: false}, {wait: 1m}, {effect: mail}]
scenarios:
  calm:
    faults: []
    outcome: [DUP]

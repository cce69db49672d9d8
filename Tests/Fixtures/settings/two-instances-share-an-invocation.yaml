# Two instances get one record and make the same reliable call. The engine runs it once, and both get its result.
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, work: idempotent, instances: 2, do: [{call: bank, reliable: true}]}
  bank: {do: [{write: charge}]}
scenarios:
  delivered-twice: {faults: [{duplicate: jobs -> worker}], outcome: []}

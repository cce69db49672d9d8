# Another instance sends what lies in the outbox.
channels:
  repairs: {product: sqs}
nodes:
  garage: {kind: client, do: [{call: api, await: false}]}
  api: {instances: 2, do: [{tx: [{write: file}, {send: repairs}]}]}
  insurer: {trigger: repairs, do: [{effect: refund, key: case_id}]}
scenarios:
  dies:
    faults: [{crash: api/1, after: work, restart: never}]
    outcome: []
  both-die:
    faults: [{partition: [api, repairs], for: 5s}, {crash: api/2, at: 1s, restart: 10s}, {crash: api/1, at: 2s, restart: never}]
    outcome: []

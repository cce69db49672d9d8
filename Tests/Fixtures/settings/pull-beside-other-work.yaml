# A worker that pulls leaves a record in its queue while another queue's job has the slot, so no lease runs out.
channels:
  archives: {kind: queue, lease: 1h}
  codes: {kind: queue, lease: 30s, max_deliveries: 1, dlq: true, redrive: office}
nodes:
  app: {kind: client, do: [{send: archives}, {wait: 1s}, {send: codes}]}
  worker:
    trigger: {archives: {pull: true}, codes: {pull: true}}
    handlers:
      archives: [{compute: pack, takes: 90s}]
      codes: [{effect: sms}]
expect: {drains: {codes: 91s}}
scenarios:
  calm: {result: done, outcome: []}
  hourly: {load: {count: 3, every: 1h}, result: done, outcome: []}

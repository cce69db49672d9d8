# check: FAIL once
# A crash of `worker` after the call leaves `taken` behind. The redelivery stops at it, and the mail is never sent.
rows:
  seen: {by: order_id, states: [new, taken], initial: new}
channels:
  jobs: {kind: queue, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {read: seen, is: {taken: [{stop: done}]}}
      - {call: store}
      - {effect: mail, key: order_id}
  store: {do: [{write: seen, to: taken}]}
expect: {once: [mail]}

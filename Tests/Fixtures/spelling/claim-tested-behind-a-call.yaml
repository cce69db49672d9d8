# check: FAIL once
# `worker` asks `store` whether the order is known, and then marks it. After a crash before the mail, the answer is
# `known`, so the mail is never sent.
rows:
  seen: {by: order_id, states: [new, taken], initial: new}
channels:
  jobs: {kind: queue, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {call: store, is: {known: [{stop: done}]}}
      - {write: seen, to: taken}
      - {effect: mail, key: order_id}
  store: {do: [{read: seen, is: {taken: [{reply: known}]}}]}
expect: {once: [mail]}

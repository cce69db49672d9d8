# Records for one thread under `busy: replace`.
channels: {messages: {kind: queue, dlq: true, redrive: support}}
nodes:
  web: {kind: client, do: [{send: messages, key: id}]}
  order:
    work: idempotent
    trigger: messages
    serial: {by: thread_id, busy: replace}
    do:
      - {effect: debit, key: id, undo: {effect: refund, key: id}}
      - {wait: 10s}
      - {effect: credit, key: id}
scenarios:
  calm:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: []
    effects: {debit: 2, refund: 1, credit: 1}
  first-record-twice:
    # The second message arrives while the copy of the finished first one runs, and must not undo that.
    load: {count: 2, every: 15s, same: [thread_id]}
    faults: [{duplicate: messages}]
    effects: {debit: 2, refund: 0, credit: 2}

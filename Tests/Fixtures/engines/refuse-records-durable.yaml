# Records for one thread under `busy: refuse`.
channels: {messages: {kind: queue, dlq: true, redrive: support}}
nodes:
  web: {kind: client, do: [{send: messages, key: id}]}
  order:
    work: durable
    trigger: messages
    serial: {by: thread_id, busy: refuse}
    do:
      - {effect: debit, key: id, undo: {effect: refund, key: id}}
      - {wait: 10s}
      - {effect: credit, key: id}
scenarios:
  calm:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: []
    effects: {debit: 2, refund: 0, credit: 2}
  first-record-twice:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{duplicate: messages}]
    effects: {debit: 2, refund: 0, credit: 2}

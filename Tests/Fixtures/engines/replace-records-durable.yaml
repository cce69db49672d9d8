# Records for one thread under `busy: replace`.
channels: {messages: {kind: queue, dlq: true, redrive: support}}
nodes:
  web: {kind: client, do: [{send: messages, key: id}]}
  order:
    work: durable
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
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{duplicate: messages}]
    effects: {debit: 2, refund: 1, credit: 1}
  crash-in-the-undo:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{crash: order, before: refund}]
    effects: {debit: 2, refund: 1, credit: 1}
  crash-after-the-undo:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{crash: order, after: refund}]
    effects: {debit: 2, refund: 1, credit: 1}
  unrecorded-debit:
    # The second record arrives while the journal is read, before a replay has registered the undo again.
    load: {count: 2, every: 1016ms, same: [thread_id]}
    faults: [{crash: order, during: debit, restart: 1s}]
    effects: {debit: 2, refund: 1, credit: 1}

# Records for one thread under `busy: join`.
channels: {messages: {kind: queue, dlq: true, redrive: support}}
nodes:
  web: {kind: client, do: [{send: messages, key: id}]}
  order:
    work: idempotent
    trigger: messages
    serial: {by: thread_id, busy: join}
    do:
      - {effect: debit, key: id, undo: {effect: refund, key: id}}
      - {wait: 10s}
      - {effect: credit, key: id}
scenarios:
  calm:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: []
    effects: {debit: 1, refund: 0, credit: 1}
  first-record-twice:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{duplicate: messages}]
    # The copy holds the second record back until the run has ended, so that has nothing to join.
    effects: {debit: 2, refund: 0, credit: 2}

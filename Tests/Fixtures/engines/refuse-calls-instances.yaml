# Calls for one thread under `busy: refuse`.
nodes:
  web:
    kind: client
    do:
      - {wait: 2s}
      - call: order
        key: id
        timeout: 30s
        on_error: {busy: [{effect: apology, key: id}, {stop: sorry}]}
      - {effect: receipt, key: id}
  order:
    instances: 2
    serial: {by: thread_id, busy: refuse}
    do:
      - {effect: debit, key: id, undo: {effect: refund, key: id}}
      - {wait: 10s}
      - {effect: credit, key: id}
scenarios:
  calm:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: []
    effects: {debit: 1, refund: 0, credit: 1, receipt: 1, apology: 2}

# Calls for one thread under `busy: replace`.
nodes:
  web:
    kind: client
    do:
      - {wait: 2s}
      - call: order
        key: id
        timeout: 30s
        on_error: {failed: [{effect: apology, key: id}, {stop: sorry}]}
      - {effect: receipt, key: id}
  order:
    engine: temporal
    serial: {by: thread_id, busy: replace}
    do:
      - {reply: started}
      - {effect: debit, key: id, undo: {effect: refund, key: id}}
      - {wait: 10s}
      - {effect: credit, key: id}
scenarios:
  calm:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: []
    effects: {debit: 3, refund: 2, credit: 1, receipt: 3, apology: 0}
  crashed:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: [{crash: order, at: 1s, restart: 2m}]
    effects: {credit: 1, receipt: 3, apology: 0}
  paused:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: [{pause: order, at: 1s, for: 2m}]
    effects: {credit: 1, receipt: 3, apology: 0}
  down:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: [{down: order, at: 1s, for: 2m}]
    effects: {credit: 1, receipt: 3, apology: 0}
  crashed-in-the-run:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{crash: order, at: 2500ms, restart: 5s}]
    effects: {debit: 2, refund: 1, credit: 1}
  paused-in-the-run:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{pause: order, at: 2500ms, for: 5s}]
    effects: {debit: 2, refund: 1, credit: 1}
  down-in-the-run:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{down: order, at: 2500ms, for: 5s}]
    effects: {debit: 2, refund: 1, credit: 1}
  unrecorded-debit:
    load: {count: 2, every: 1s, same: [thread_id]}
    faults: [{crash: order, during: debit, restart: 2s}]
    effects: {debit: 2, refund: 1, credit: 1}

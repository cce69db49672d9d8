# Design (c): hold the money first. The hold is an ordinary, visible commit, and it can be undone.
name: saga-with-hold
summary: Bank transfer as a saga. The money is held, credited, then debited; in between it is visibly on hold.
nodes:
  app: {kind: client, do: [{call: transfer, timeout: 2s, retry: 3}]}
  transfer:
    team: payments
    work: durable
    max_backoff: 5m                     # waits double from 100 ms up to this, so 13 retries take about 12 minutes
    do:
      - {write: transfer_pending}
      - reply: accepted
      # A hold lowers the available amount, not the balance. It takes no lock, so other transfers continue.
      - {call: giver.hold, timeout: 2s, retry: 13, undo: {call: giver.release}}
      - {call: taker.credit, timeout: 2s, retry: 13, undo: {call: taker.reverse}}
      - {call: giver.confirm, timeout: 2s, retry: forever}        # no undo: the money is held for it
  giver:
    team: bank_a
    handlers:
      hold: [{write: held, key: transfer_id}]
      confirm: [{write: debited, key: transfer_id}]
      release: [{write: released, key: transfer_id, cancels: held}]     # a hold that arrives after this is refused
  taker:
    team: bank_b
    handlers:
      credit: [{write: credited, key: transfer_id}]
      reverse: [{write: reversed, key: transfer_id, cancels: credited}]
workflow: {start: app, core: [transfer, giver, taker], must_complete: true}
expect:
  once: [held, debited, credited]
  all_or_none: [[held, debited, credited]]
  rides_out: 10m

scenarios:
  calm: {result: done, outcome: []}
  transfer-dies-while-crediting:
    summary: Credited but not yet journaled. The replay repeats the credit, and its key deduplicates it.
    faults: [{crash: transfer, during: taker.credit}]
    result: done
    effects: {held: 1, credited: 1, debited: 1}
    outcome: []
  the-taker-is-down-for-ten-minutes:
    summary: The money stays on hold, and is transferred by the first retry after the receiving bank is back.
    faults: [{down: taker, at: 0s, for: 10m}]
    result: done
    effects: {held: 1, credited: 1, debited: 1, released: 0}
    outcome: []
  the-taker-refuses:
    summary: The credit fails on every attempt. After 13 retries, both the credit and the hold are taken back.
    faults: [{poison: taker/credited}]
    result: undone
    effects: {credited: 0, debited: 0, reversed: 1, released: 1}
    outcome: []
  the-takers-answer-never-comes:
    summary: Credited, but no reply arrives. The saga gives up, and undoes both steps after the partition has healed.
    faults: [{partition: [transfer, taker], before: credited, for: 30m}]
    result: undone
    effects: {credited: 1, debited: 0, reversed: 1, released: 1}
    outcome: []
  a-bank-dies-while-taking-back:
    summary: An undo is retried like any other step, and its key deduplicates it.
    faults: [{poison: taker/credited}, {crash: taker, after: reversed}, {crash: giver, after: released}]
    result: undone
    effects: {reversed: 1, released: 1}
    outcome: []
  the-app-is-never-told:
    summary: The reply is lost. The app retries with the same key and gets the same transfer.
    faults: [{drop: transfer -> app}]
    result: done
    effects: {held: 1, credited: 1, debited: 1}
    outcome: []

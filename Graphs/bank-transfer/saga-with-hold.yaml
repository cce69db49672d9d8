# Design (c): hold the money first. The hold is an ordinary commit that everybody may see, and it can be taken back.
name: saga-with-hold
summary: Bank transfer as a saga. The money is held, credited, then booked off; in between it is visibly on hold.
nodes:
  app: {kind: client, do: [{call: transfer, timeout: 2s, retry: 3}]}
  transfer:
    team: payments
    work: durable
    do:
      - {write: transfer_pending}
      - reply: accepted
      # A hold lowers what is available and leaves the balance: no lock, other transfers go on.
      - {call: giver.hold, timeout: 2s, retry: 13, undo: {call: giver.release}}
      - {call: taker.credit, timeout: 2s, retry: 13, undo: {call: taker.reverse}}
      - {call: giver.confirm, timeout: 2s, retry: forever}        # cannot be refused: it is held
  giver:
    team: bank_a
    handlers:
      hold: [{write: held, key: transfer_id}]
      confirm: [{write: debited, key: transfer_id}]
      release: [{write: released, key: transfer_id, cancels: held}]     # a hold that comes after it is refused
  taker:
    team: bank_b
    handlers:
      credit: [{write: credited, key: transfer_id}]
      reverse: [{write: reversed, key: transfer_id, cancels: credited}]
workflow: {start: app, core: [transfer, giver, taker], must_complete: true}
expect:
  once: [held, debited, credited]
  all_or_none: [[held, debited, credited]]

scenarios:
  calm: {outcome: []}
  transfer-dies-while-crediting:
    summary: Credited and not yet recorded, the worst moment. The replay credits again, and the key makes it once.
    faults: [{crash: transfer, during: taker.credit}]
    outcome: []
  the-taker-is-down-for-ten-minutes:
    summary: The money stays on hold, where its owner can see it, and goes through when the taker is back.
    faults: [{down: taker, at: 0s, for: 10m}]
    outcome: []
  the-taker-refuses:
    summary: A closed account, on every attempt. After 13 waits the outcome counts as "maybe", so both are undone.
    faults: [{poison: taker/credited}]
    outcome: []
  the-takers-answer-never-comes:
    summary: Credited, and nobody knows. "Unknown" counts as done, so it is reversed once the taker can be reached.
    faults: [{partition: [transfer, taker], before: credited, for: 30m}]
    outcome: []
  a-bank-dies-while-taking-back:
    summary: An undo is work like any other. It is asked for until it is answered, and its key makes it once.
    faults: [{poison: taker/credited}, {crash: taker, after: reversed}, {crash: giver, after: released}]
    outcome: []
  the-app-is-never-told:
    summary: Accepted, and the answer lost. The app asks again with the same key and learns of the same transfer.
    faults: [{drop: transfer -> app}]
    outcome: []

# Design (b): a stream job. Window and offset are one checkpoint, so the job rewinds to where both agree, and the window
# is never lost. The call that blocks a card is made at once and is not part of the checkpoint, so each rewind
# repeats it.
name: stream-with-side-call
summary: Fraud scoring as a stream job that blocks cards by calling. State is exactly once, the call is not.
channels:
  payments: {kind: topic, key: card_id, schema: payment.v1, dlq: true, redrive: team-fraud}
nodes:
  shop: {kind: client, do: [{publish: payments, event: Paid}]}
  detector:
    kind: stream
    team: fraud
    trigger: payments
    checkpoint: 10s
    do:
      - write: window                           # the state, inside the checkpoint
      - {call: cards, timeout: 2s}              # outside of it, and without a key
  cards: {team: cards, do: [{effect: card_blocked}]}
workflow: {start: shop, core: [detector, cards], must_complete: true}
expect:
  once: [window, card_blocked]

scenarios:
  calm: {result: done, outcome: []}
  task-dies-between-checkpoints:
    summary: Back to the last checkpoint. The window is right again, and every card since then is blocked once more.
    faults: [{crash: detector, at: 5s}]
    result: done
    effects: {window: 1, card_blocked: 2}
    outcome: [DUP]
  cards-dies-after-blocking:
    summary: The call failed as far as the job can tell, so the job starts again from its checkpoint.
    faults: [{crash: cards, after: work}]
    result: done
    effects: {window: 1, card_blocked: 2}
    outcome: [DUP]
  late-by-a-minute:
    summary: Payments are delayed, not dropped. The topic keeps them until the job is back.
    faults: [{down: detector, at: 0s, for: 1m}]
    result: done
    effects: {window: 1, card_blocked: 1}
    outcome: []

allow:
  - {rule: HW202, on: cards, because: "with a key, a card would be blocked once however often it is asked"}
  - {rule: HW503, on: detector, because: "the point of this file; stream-to-topic puts the decision in the checkpoint"}

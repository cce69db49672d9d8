# Design (c): the job only decides. Its decision is a record that becomes visible with the checkpoint, together with
# window and offset, and a small consumer acts on it under the payment's key. Exactly-once state is inside the
# checkpoint; idempotent effects are outside.
name: stream-to-topic
summary: The stream job publishes what it decided, and an idempotent consumer blocks the card.
channels:
  payments: {kind: topic, key: card_id, schema: payment.v1, dlq: true, redrive: team-fraud}
  blocks: {kind: topic, key: card_id, schema: block.v1, dlq: true, redrive: team-cards}
nodes:
  shop: {kind: client, do: [{publish: payments, event: Paid}]}
  detector:
    kind: stream
    work: idempotent                    # a payment that comes twice is found in the state, and counted once
    team: fraud
    trigger: payments
    checkpoint: 10s
    do:
      - {write: window, key: payment_id}
      - {publish: blocks, event: BlockCard}     # a transactional sink: visible once the checkpoint is committed
  blocker: {team: cards, trigger: blocks, do: [{effect: card_blocked, key: payment_id}]}
workflow: {start: shop, core: [detector, blocker], must_complete: true}
expect:
  once: [window, blocks, card_blocked]
  all_or_none: [[window, card_blocked]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  task-dies-between-checkpoints:
    summary: Window and decision are rewound together. The decision is published once, with the next checkpoint.
    faults: [{crash: detector, at: 5s}]
    result: done
    effects: {window: 1, blocks: 1, card_blocked: 1}
    outcome: []
  blocker-dies-after-blocking:
    summary: The decision is delivered again, and the card is known to be blocked.
    faults: [{crash: blocker, after: work}]
    result: done
    effects: {window: 1, blocks: 1, card_blocked: 1}
    outcome: []
  cards-are-down-for-ten-minutes:
    summary: The blocker is paused. The job publishes its decision as usual, and only the effect is late.
    faults: [{pause: blocker, at: 0s, for: 10m}]
    result: done
    effects: {window: 1, blocks: 1, card_blocked: 1}
    outcome: []

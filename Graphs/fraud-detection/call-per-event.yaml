# Design (a): a service reads payments, keeps the last hour of each card in memory, and calls a scoring service for
# each payment. A payment is acknowledged as soon as it is read, and the window exists only in memory.
name: call-per-event
summary: Fraud scoring with a window in memory. A restart forgets what was read, and the log says it was handled.
channels:
  payments: {kind: topic, key: card_id, schema: payment.v1, dlq: true, redrive: team-fraud}
nodes:
  shop: {kind: client, do: [{publish: payments, event: Paid, key: card_id}]}
  detector:
    team: fraud
    trigger: payments
    ack: before                         # commits the offset first, as a consumer with auto-commit does
    do:
      - compute: window                 # the state; `stream-with-side-call` keeps it in a checkpoint
      - {call: scoring, timeout: 2s}
      - {call: cards, key: payment_id, retry: 2}
  scoring: {kind: external, latency: 50ms}
  cards: {team: cards, do: [{effect: card_blocked, key: payment_id}]}
workflow: {start: shop, core: [detector, scoring, cards]}
expect: {once: [card_blocked]}

scenarios:
  calm: {result: done, outcome: []}
  restarts-with-a-payment-in-hand:
    summary: The payment was already acknowledged, so it is not read again, and the card is never blocked.
    faults: [{crash: detector, after: window}]
    result: lost
    effects: {card_blocked: 0}
    outcome: [LOST]
  scoring-is-down-for-a-minute:
    summary: The call to scoring fails, but the payment is already acknowledged. The card is never blocked.
    faults: [{down: scoring, at: 0s, for: 1m}]
    result: lost
    effects: {card_blocked: 0}
    outcome: [LOST]
  blocked-and-not-told:
    summary: The answer was lost. The second request carries the same key and blocks nothing twice.
    faults: [{crash: cards, after: work}]
    result: done
    effects: {card_blocked: 1}
    outcome: []

allow:
  - {rule: HW102, on: detector, because: "the point of this file; a checkpoint commits state and offset together"}

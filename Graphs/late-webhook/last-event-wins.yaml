# Design (a): each webhook copies its status into the row. The provider does not promise an order, so the last event
# to arrive may be the older one.
name: last-event-wins
summary: A late `processing` event moves a paid payment back.
rows:
  payment: {by: payment_id, states: [created, processing, paid], initial: created}
nodes:
  provider:
    kind: client
    do:
      - {call: shop.processing, timeout: 5s, retry: 3}
      - {call: shop.succeeded, timeout: 5s, retry: 3}
  shop:
    instances: 2
    handlers:
      processing:
        - {write: payment, to: processing}
      succeeded:
        - {write: payment, to: paid}
        - {effect: receipt, key: payment_id}
expect:
  implies: [{if: receipt, then: {payment: paid}}]

scenarios:
  in-order: {result: done, effects: {receipt: 1}, outcome: []}
  first-event-comes-last:
    summary: The delayed `processing` arrives after its own retry and after `succeeded`, and overwrites `paid`.
    faults: [{delay: provider -> shop, by: 20s}]
    result: partial
    effects: {receipt: 1}
    outcome: [STATE]

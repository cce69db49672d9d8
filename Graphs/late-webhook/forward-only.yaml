# Design (b): `processing` applies only to a new payment, as `UPDATE … WHERE status = 'created'` does. A refused event
# is acknowledged, since no retry could make it apply.
name: forward-only
summary: A status only moves forward, so a late event changes nothing.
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
        - {write: payment, from: [created], to: processing, else: [{stop: outdated}]}
      succeeded:
        - {write: payment, to: paid}
        - {effect: receipt, key: payment_id}
expect:
  implies: [{if: receipt, then: {payment: paid}}]

scenarios:
  in-order: {outcome: []}
  first-event-comes-last:
    summary: The first `processing` is delayed. It arrives after its own retry, and after `succeeded`.
    faults: [{delay: provider -> shop, by: 20s}]
    outcome: []

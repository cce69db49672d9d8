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
  rides_out: 5m

scenarios:
  in-order: {result: done, effects: {receipt: 1}, outcome: []}
  first-event-comes-last:
    summary: The delayed `processing` arrives after its own retry and after `succeeded`. Its write is refused.
    faults: [{delay: provider -> shop, by: 20s}]
    result: done
    effects: {receipt: 1}
    outcome: []

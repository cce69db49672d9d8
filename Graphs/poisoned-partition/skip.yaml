# Design (b): skip what fails. The partition flows again, and the bad order is gone without a trace.
name: skip
summary: One bad order in a keyed topic, skipped. Eight parcels are shipped, and the ninth order is lost.
horizon: 1h
channels:
  orders: {product: kafka, start: earliest, key: customer_id, partitions: 3, max_deliveries: 3, schema: order.v1,
    log: {protocol: kafka, min_isr: 2}}
nodes:
  web: {kind: client, do: [{publish: orders, event: OrderPlaced}]}
  shipping:
    team: shipping
    trigger: {orders: {batch: 1, on_error: retry}}
    skip_poison: drop                   # no dead letter keeps the record
    do:
      - compute: parse
      - {call: carrier, timeout: 2s}
      - {write: shipped, key: order_id}
  carrier: {team: logistics, do: [{effect: parcel, key: order_id}]}
workflow: {start: web, core: [shipping, carrier], must_complete: true}
expect:
  once: [parcel, shipped]
  ordered: [{orders: customer_id}]
  tolerate:
    - {anomaly: OOO, of: orders, because: "the network decides which click comes first; from here on it stays so"}

scenarios:
  calm: {load: 9, result: done, outcome: []}
  one-bad-order:
    summary: After three attempts the accepted order is dropped. The other eight are shipped.
    load: 9
    faults: [{poison: shipping/parse, nth: 3}]
    result: {done: 8, lost: 1}
    effects: {parcel: 8}
    outcome: [LOST]
  its-customer-orders-again:
    summary: The customer's first order is dropped, and the two later ones are shipped.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{poison: shipping/parse}]
    result: {done: 2, lost: 1}
    effects: {parcel: 2}
    outcome: [LOST]
  the-carrier-is-down-for-ten-minutes:
    summary: Each record gets only three attempts. An outage of ten minutes drops seven of nine good orders.
    load: 9
    faults: [{down: carrier, at: 0s, for: 10m}]
    result: {done: 2, lost: 7}
    effects: {parcel: 2}
    outcome: [LOST]
  shipping-dies-at-the-worst-moment:
    summary: One crash is within the three attempts.
    load: 9
    faults: [{crash: shipping, after: work, nth: 4}]
    result: done
    effects: {parcel: 9}
    outcome: []

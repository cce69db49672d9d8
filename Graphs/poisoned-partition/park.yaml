# Design (c): move failing records to a dead-letter topic. No record is lost, but their order is.
name: park
summary: One bad order in a keyed topic, parked. Its customer's later orders overtake it before it is redriven.
horizon: 1h
channels:
  orders: {product: kafka, start: earliest, key: customer_id, max_deliveries: 3, dlq: true, redrive: shipping,
    schema: order.v1, partitions: 3, log: {protocol: kafka, min_isr: 2}}
nodes:
  web: {kind: client, do: [{publish: orders, event: OrderPlaced}]}
  shipping:
    team: shipping
    trigger: {orders: {batch: 1, on_error: retry}}
    do:
      - compute: parse
      - {call: carrier, timeout: 2s}
      - {write: shipped, key: order_id}
  carrier: {team: logistics, do: [{effect: parcel, key: order_id}]}
workflow: {start: web, core: [shipping, carrier], must_complete: true}
expect: {once: [parcel, shipped], ordered: [{orders: customer_id}]}

scenarios:
  calm: {load: 9, result: done, outcome: []}
  one-bad-order:
    summary: The bad order is parked after three attempts. The other eight are shipped.
    load: 9
    faults: [{poison: shipping/parse, nth: 3}]
    result: {done: 8, parked: 1}
    effects: {parcel: 8}
    outcome: [PARKED]
  its-customer-orders-again:
    summary: >-
      The two later orders pass the parked one. When it is redriven, the oldest order is shipped last: parking keeps
      the record but loses its position.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{poison: shipping/parse}]
    result: {done: 2, parked: 1}
    effects: {parcel: 2}
    outcome: [OOO, PARKED]
  the-carrier-is-down-for-ten-minutes:
    summary: Seven of nine orders are parked, although none is bad. An outage looks the same as a poison record.
    load: 9
    faults: [{down: carrier, at: 0s, for: 10m}]
    result: {done: 2, parked: 7}
    effects: {parcel: 2}
    outcome: [PARKED]

# Design (a): a record that fails is retried in place, without limit, and the later records of its partition wait. That
# takes a loop or a `seek()` in the consumer: left alone, Kafka's next poll goes on after the record.
name: block
summary: One bad order in a keyed topic, retried in place. Its whole partition stops.
horizon: 1h
channels:
  orders: {product: kafka, start: earliest, key: customer_id, partitions: 3, schema: order.v1,
    log: {protocol: kafka, min_isr: 2}}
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
expect:
  once: [parcel, shipped]
  ordered: [{orders: customer_id}]
  tolerate:
    - {anomaly: OOO, of: orders, because: "the network decides which click comes first; from here on it stays so"}

scenarios:
  calm: {load: 9, result: done, outcome: []}
  one-bad-order:
    summary: >-
      Nine orders are in three partitions. One always fails, and a good order waits behind it. The seven in the other
      partitions are shipped.
    load: 9
    faults: [{poison: shipping/parse, nth: 3}]
    result: {done: 7, waiting: 2}
    effects: {parcel: 7}
    outcome: [STUCK]
  shipping-dies-at-the-worst-moment:
    summary: Written but not yet committed. The record is redelivered, and the key prevents a second parcel.
    load: 9
    faults: [{crash: shipping, after: work, nth: 4}]
    result: done
    effects: {parcel: 9}
    outcome: []
  its-customer-orders-again:
    summary: The customer's two later orders wait behind the bad one, so none overtakes it.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{poison: shipping/parse}]
    result: waiting
    effects: {parcel: 0}
    outcome: [STUCK]
  the-carrier-is-down-for-ten-minutes:
    summary: An outage is not a bad record. Waiting is right here, and all nine orders are shipped afterwards.
    load: 9
    faults: [{down: carrier, at: 0s, for: 10m}]
    result: done
    effects: {parcel: 9}
    outcome: []

allow:
  - {rule: HW103, because: "blocking forever is the point of this file; skip, park and hold are the alternatives"}

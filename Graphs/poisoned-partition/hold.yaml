# Design (d): accept records into a journal, and process one order of a customer at a time. A failing order waits in the
# journal, and resumes when the code is fixed. Its partition flows until the same customer orders again: that record
# cannot start its run, so it stays in the topic and the later records of the partition wait behind it.
name: hold
summary: One bad order waits in a journal. Its partition flows on, until the same customer orders again.
horizon: 1h
channels:
  orders: {product: kafka, start: earliest, key: customer_id, partitions: 3, schema: order.v1,
    log: {protocol: kafka, min_isr: 2}}
nodes:
  web: {kind: client, do: [{publish: orders, event: OrderPlaced}]}
  shipping:
    team: shipping
    trigger: orders
    work: durable                       # the record is acknowledged when the run is in the journal, not when it is done
    serial: customer_id                 # the runs of one customer wait for each other; those of others do not
    do:
      - compute: parse
      - {call: carrier, timeout: 2s}
      - {write: shipped, key: order_id}
  carrier: {team: logistics, do: [{effect: parcel, key: order_id}]}
workflow: {start: web, core: [shipping, carrier], must_complete: true}
expect:
  once: [parcel, shipped]
  ordered: [{orders: customer_id}]
  rides_out: 5m
  tolerate:
    - {anomaly: OOO, of: web, because: "the network decides which click comes first; from here on it stays so"}

scenarios:
  calm: {load: 9, result: done, outcome: []}
  one-bad-order:
    summary: One of nine customers waits. The partition is not blocked.
    load: 9
    faults: [{poison: shipping/parse, nth: 3}]
    result: {done: 8, waiting: 1}
    effects: {parcel: 8}
    outcome: [STUCK]
  its-customer-orders-again:
    summary: The bad order waits in the journal, and the two later ones in the topic. None overtakes it.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{poison: shipping/parse}]
    result: waiting
    effects: {parcel: 0}
    outcome: [STUCK]
  the-carrier-is-down-for-ten-minutes:
    summary: Each run waits at its own step and resumes by itself. Nothing is dead-lettered or has to be redriven.
    load: 9
    faults: [{down: carrier, at: 0s, for: 10m}]
    result: done
    effects: {parcel: 9}
    outcome: []
  shipping-dies-while-the-carrier-works:
    summary: The replay repeats the call, and the carrier deduplicates it.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{crash: shipping, during: carrier}]
    result: done
    effects: {parcel: 3}
    outcome: []

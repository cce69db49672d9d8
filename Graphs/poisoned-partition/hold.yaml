# Design (d): accept every record into a journal, and process one order of a customer at a time. A failing order blocks
# only its own customer's later orders. It stays in a journal, where it can be inspected, fixed and resumed.
name: hold
summary: One bad order in a keyed topic blocks only its customer's later orders. Other customers continue.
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
  tolerate:
    - {anomaly: OOO, of: web, because: "the network decides which click comes first; from here on it stays so"}

scenarios:
  calm: {load: 9, outcome: []}
  one-bad-order:
    summary: One of nine customers waits. The partition is not blocked.
    load: 9
    faults: [{poison: shipping/parse, nth: 3}]
    outcome: [STUCK]
  its-customer-orders-again:
    summary: The later orders wait behind the bad one and none overtakes. The journal shows what is STUCK.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{poison: shipping/parse}]
    outcome: [STUCK]
  the-carrier-is-down-for-ten-minutes:
    summary: Each run waits at its own step and resumes by itself. Nothing is dead-lettered or has to be redriven.
    load: 9
    faults: [{down: carrier, at: 0s, for: 10m}]
    outcome: []
  shipping-dies-while-the-carrier-works:
    summary: The replay repeats the call, and the carrier deduplicates it.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{crash: shipping, during: carrier}]
    outcome: []

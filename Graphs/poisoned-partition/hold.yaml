# Design (d): accept every record into a journal, and work on one order of a customer at a time. What fails holds up
# its own customer, in order, and nobody else. It lies in a journal where it can be seen, mended and let go on.
name: hold
summary: One bad order in a keyed topic, held with all that its customer ordered after it. Everybody else goes on.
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
    - {anomaly: OOO, of: orders, because: "the network decides which click comes first; from here on it stays so"}

scenarios:
  calm: {load: 9, outcome: []}
  one-bad-order:
    summary: Nine customers, and one of them waits. Its partition flows.
    load: 9
    faults: [{poison: shipping/parse, nth: 3}]
    outcome: [STUCK]
  its-customer-orders-again:
    summary: The later orders stand behind the bad one and nothing overtakes. STUCK with a journal as its evidence.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{poison: shipping/parse}]
    outcome: [STUCK]
  the-carrier-is-down-for-ten-minutes:
    summary: Each run waits at its own step and goes on by itself. Nothing to park, nobody to redrive.
    load: 9
    faults: [{down: carrier, at: 0s, for: 10m}]
    outcome: []
  shipping-dies-while-the-carrier-works:
    summary: The replay calls again, and the carrier knows the order.
    load: {count: 3, every: 10s, same: [customer_id]}
    faults: [{crash: shipping, during: carrier}]
    outcome: []

name: whole-checkout
channels:
  orders: {kind: queue, dlq: true, max_deliveries: 20, redrive: support}
nodes:
  web: {kind: client, do: [{call: shop, key: order_id, retry: 2}]}
  shop:
    do:
      - tx: [{write: order}, {send: orders}]
  pay:
    trigger: orders
    latency: 100ms
    do:
      - {effect: charge, key: order_id}
      - {call: ship}
      - {call: mailer}
  ship:
    do:
      - {effect: parcel, key: order_id}
  mailer:
    latency: 300ms
    do:
      - {effect: email, key: order_id}
expect:
  once: [order, charge, parcel, email]
  all_or_none: [[order, charge, parcel]]
  rides_out: {pay: 5m, ship: 5m, mailer: 5m}
scenarios:
  pay-is-down:
    faults: [{down: pay, at: 0s, for: 5m}]
    result: done
  card-always-fails:
    faults: [{poison: pay/charge}]
    effects: {parcel: 0}
  mailer-is-broken:
    faults: [{poison: mailer/email}]
    effects: {parcel: 1}

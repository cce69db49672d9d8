name: whole-checkout
nodes:
  web: {kind: client, do: [{call: shop, key: order_id, retry: 2}]}
  shop:
    do:
      - {write: order}
      - {call: pay}
      - {call: mailer}
      - {call: ship}
  pay:
    latency: 100ms
    do:
      - {effect: charge}
  ship:
    do:
      - {effect: parcel}
  mailer:
    latency: 300ms
    do:
      - {effect: email}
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

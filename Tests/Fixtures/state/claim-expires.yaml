# check: PASS
# The claim of a crashed attempt has expired before anybody redrives its record.
rows:
  claim: {by: order_id, states: [taken], expires: 1h}
channels:
  orders: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: orders}]}
  packer:
    trigger: orders
    do: [{write: claim, from: [missing], to: taken}, {effect: parcel, key: order_id}, {write: claim, to: missing}]
workflow: {unique: [order_id]}
expect: {once: [parcel]}

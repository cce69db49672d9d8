# check: FAIL LOST skipped
# Records without a key are in different partitions, so the second can be read first.
rows:
  order: {by: order_id, states: [open], in: matcher}
channels:
  events: {kind: topic, partitions: 2, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{publish: events, event: ordered}, {publish: events, event: paid}]}
  matcher:
    kind: stream
    trigger: events
    do: [{when: ordered, write: order, to: open}, {when: paid, read: order, found: [{effect: parcel, key: order_id}]}]
workflow: {unique: [order_id]}
expect: {eventually: [parcel]}

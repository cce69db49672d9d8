# check: PASS
# Two requests for one order are the same work.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    serial: {by: order_id, busy: refuse}
    do:
      - {reply: started}
      - {wait: 1m}
      - {effect: parcel, key: order_id}
expect: {once: [{parcel: order_id}]}

# check: FAIL SAGA
# The effects follow a timeout.
nodes:
  web: {kind: client, do: [{call: order.place, key: order_id, retry: 3}]}
  desk: {kind: client, do: [{call: order.cancel, key: order_id, retry: 3}]}
  order:
    work: durable
    serial: {by: order_id, busy: replace}
    handlers:
      place:
        - {reply: started}
        - {wait: {withdrawn: [{stop: withdrawn}]}, from: outside, timeout: 1d, else: []}
        - {effect: room, key: order_id}
        - {effect: seat, key: order_id}
      cancel: [{reply: cancelled}]
workflow: {unique: [order_id]}
expect: {all_or_none: [[room, seat]]}

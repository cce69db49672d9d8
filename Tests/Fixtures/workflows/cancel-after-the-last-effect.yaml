# check: FAIL SAGA
# The last effect has no undo, and the cancellation comes before its journal entry.
nodes:
  web: {kind: client, do: [{call: order.place, key: order_id, retry: 3}]}
  desk: {kind: client, do: [{call: order.cancel, key: order_id, retry: 3}]}
  order:
    work: durable
    serial: {by: order_id, busy: replace}
    handlers:
      place:
        - {reply: started}
        - {wait: 1h}
        - {effect: room, key: order_id, undo: {effect: room_freed, key: order_id}}
        - {effect: seat, key: order_id}
      cancel: [{reply: cancelled}]
workflow: {unique: [order_id]}
expect: {all_or_none: [[room, seat]]}

# check: FAIL SAGA
# With a cancellation and a late message, the refund overtakes the charge.
nodes:
  web: {kind: client, do: [{call: order.place, key: order_id, retry: 3}]}
  desk: {kind: client, do: [{call: order.cancel, key: order_id, retry: 3}]}
  order:
    work: durable
    serial: {by: order_id, busy: replace}
    handlers:
      place:
        - {reply: started}
        - {wait: 1m}
        - {call: pay.charge, key: order_id, timeout: none, reliable: true, undo: {call: pay.refund, key: order_id}}
        - {effect: parcel, key: order_id}
      cancel: []
  pay: {concurrency: 4, handlers: {charge: [{effect: charge, key: order_id}], refund: [{effect: refund, key: order_id}]}}
workflow: {unique: [order_id]}
expect: {all_or_none: [[charge, parcel]], compensated_by: {charge: refund}}

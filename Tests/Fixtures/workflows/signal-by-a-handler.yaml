# check: PASS
# The call of a handler completes the wait of that name.
nodes:
  web: {kind: client, do: [{call: order.place, key: order_id, retry: 3}]}
  boss: {kind: client, do: [{call: order.approved, key: order_id, retry: forever}]}
  order:
    work: durable
    handlers:
      place: [{reply: started}, {wait: approved}, {effect: parcel, key: order_id}]
      approved: [{reply: noted}]
expect: {once: [parcel]}

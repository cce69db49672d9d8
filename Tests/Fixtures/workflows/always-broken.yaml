# check: FAIL STATE
# The parcel leaves first. At the end both have happened.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do: [{reply: started}, {effect: parcel, key: order_id}, {effect: charge, key: order_id}]
expect: {implies: [{if: parcel, then: charge, always: true}]}

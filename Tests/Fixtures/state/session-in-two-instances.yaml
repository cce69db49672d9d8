# check: FAIL LOST rowNotInMemory
# The second call can reach the other instance.
rows:
  cart: {by: order_id, in: api, memory: true}
nodes:
  web: {kind: client, do: [{call: api.add}, {call: api.buy}]}
  api:
    instances: 2
    handlers:
      add: [{write: cart}]
      buy: [{read: cart, found: [{effect: parcel, key: order_id}]}]
workflow: {unique: [order_id]}
expect:
  once: [parcel]
  tolerate: [{anomaly: LOST, under: [crash], because: restarts are rare}]

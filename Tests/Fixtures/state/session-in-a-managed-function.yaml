# check: FAIL LOST rowNotInMemory
# The provider can replace the instance between the two calls.
rows: {mark: {by: order_id, in: shop, memory: true}}
nodes:
  web: {kind: client, do: [{call: shop.add}, {wait: 10s}, {call: shop.buy}]}
  shop: {kind: function, managed: true, handlers: {add: [{write: mark}], buy: [{read: mark, found: [{effect: parcel, key: order_id}]}]}}
workflow: {start: web, unique: [order_id]}
expect: {once: [parcel]}

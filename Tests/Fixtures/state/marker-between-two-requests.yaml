# check: FAIL DUP
# Nobody retries, but a restart between two requests loses the marker.
rows: {mark: {by: order_id, in: shop, memory: true}}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {do: [{write: mark, from: [missing], else: [{stop: dup}]}, {effect: parcel}]}
workflow: {start: web}
expect: {at_most_once: [{parcel: order_id}]}

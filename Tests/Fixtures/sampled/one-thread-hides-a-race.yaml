# check: PASS
# warns: `concurrency` of 1
# Check, then decrement. Only the default of one request at a time prevents the race.
rows:
  stock: {by: sku, range: [0, 1], initial: 1}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {do: [{tx: [{read: stock, is: {0: [{fail: sold out}]}}, {write: stock, add: -1}]}]}

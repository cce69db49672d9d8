# A sweep, and a counter in a transaction with an isolation level.
name: sweep
rows:
  hold: {by: hold_id, states: [open, released], initial: open}
  stock: {by: sku, range: [0, 2], initial: 1}
nodes:
  buyer: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - isolation: read_committed
        tx: [{read: stock, is: {0: [{stop: sold out}]}}, {write: stock, add: -1}]
  janitor:
    trigger: every 5m
    do: [{scan: hold, in: [open], older: 10m, do: [{write: hold, from: [open], to: released, else: []}]}]

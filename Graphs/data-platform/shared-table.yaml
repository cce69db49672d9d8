# Design (c): the log of orders is made into one table, and everybody reads that one. Copies become references.
name: shared-table
summary: Data for others as one table with a contract. As fresh as its commit interval, and nobody's copy drifts.
channels:
  orders: {kind: topic, key: order_id, schema: order.v1, compat: backward}
  # Each commit holds the rows and how far the topic was read. A job that dies goes on from there: no row twice.
  orders_table: {kind: table, from: orders, every: 1m, key: order_id, schema: order.v1}
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop: {team: orders, do: [{tx: [{write: order}, {publish: orders}]}]}
  replenish: {team: purchasing, trigger: every 1h, do: [{read: orders_table, max_age: 5m}, {effect: purchase}]}
  books: {team: finance, trigger: every 1h, do: [{read: orders_table, max_age: 5m}, {write: ledger_row}]}
  campaigns: {team: marketing, trigger: every 1h, do: [{read: orders_table, max_age: 5m}, {write: audience}]}
workflow: {start: web, core: [shop]}
expect: {once: [order, orders_table], never: [STALE]}

scenarios:
  calm: {load: {count: 3, every: 1m}, outcome: []}
  an-incompatible-schema:
    summary: The contract refuses it where it is made. The shop's release fails, and no reader ever sees it.
    faults: [{poison: shop/orders}]
    outcome: []
  an-event-arrives-twice:
    summary: The table is an upsert by order_id. The same order again is the same row.
    faults: [{duplicate: orders}]
    outcome: []
  the-tables-job-dies-before-a-commit:
    summary: No commit, no rows and no offsets. It reads the same records again and commits them once.
    faults: [{crash: orders_table/broker, at: 30s}]
    outcome: []
  the-table-falls-behind:
    summary: Cut off for two hours. The readers go on with what lies there, and `max_age` tells them that it is too old.
    faults: [{partition: [orders, orders_table], at: 0s, for: 2h}]
    outcome: [STALE]

allow:
  - {rule: HW103, because: "a record that cannot be read stops the table; the contract is what keeps it away"}

# Design (c): one table is built from the topic of orders, and every team reads it instead of keeping a copy.
name: shared-table
summary: Data for others as one table with a contract. It commits every minute, and all teams read the same rows.
channels:
  orders: {kind: topic, key: order_id, schema: order.v1, compat: backward}
  # Each commit holds the rows and the topic offset. A crashed job resumes from there, so no row is added twice.
  orders_table: {kind: table, from: orders, every: 1m, key: order_id, schema: order.v1}
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop: {team: orders, do: [{tx: [{write: order}, {publish: orders}]}]}
  replenish: {team: purchasing, trigger: every 1h, do: [{read: orders_table, max_age: 5m}, {effect: purchase, key: period}]}
  books: {team: finance, trigger: every 1h, do: [{read: orders_table, max_age: 5m}, {write: ledger_row}]}
  campaigns: {team: marketing, trigger: every 1h, do: [{read: orders_table, max_age: 5m}, {write: audience}]}
workflow: {start: web, core: [shop]}
expect: {once: [order, orders_table], never: [STALE], rides_out: 1h}

scenarios:
  calm: {load: {count: 3, every: 1m}, result: done, outcome: []}
  an-incompatible-schema:
    summary: Poison stands for a rejected schema. The shop's transaction fails, and nothing reaches the table.
    faults: [{poison: shop/orders}]
    result: {refused: 1, done: 3}
    effects: {order: 0, orders_table: 0}
    outcome: []
  an-event-arrives-twice:
    summary: The table is an upsert by order_id. The same order again is the same row.
    faults: [{duplicate: orders}]
    result: done
    effects: {order: 1, orders_table: 1}
    outcome: []
  the-tables-job-dies-before-a-commit:
    summary: No commit, no rows and no offsets. It reads the same records again and commits them once.
    faults: [{crash: orders_table/broker, at: 30s}]
    result: done
    effects: {order: 1, orders_table: 1}
    outcome: []
  the-table-falls-behind:
    summary: Cut off for two hours. Readers get a snapshot that lacks the second order, which breaks their `max_age`.
    load: {count: 2, every: 5m}
    faults: [{partition: [orders, orders_table], at: 2m, for: 2h}]
    result: done
    effects: {order: 2, orders_table: 2}
    outcome: [STALE]

allow:
  - {rule: HW103, because: "a record that cannot be read stops the table; the contract is what keeps it away"}

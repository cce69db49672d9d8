# Design (a): every night a job copies the service's tables. By noon the copy is twelve hours old, and its schema has
# no contract: it is the service's private one.
name: nightly-copy
summary: Data for others as a nightly copy. Up to a day old, and no contract protects its readers.
horizon: 3d
channels:
  rows: {kind: topic, key: order_id}                    # the service's own rows, as its database has them
  orders_copy: {kind: table, from: rows, every: 24h}
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop: {team: orders, do: [{tx: [{write: order}, {publish: rows}]}]}
  replenish:
    team: purchasing
    trigger: every 6h
    do:
      - {read: orders_copy, max_age: 5m}
      - {effect: purchase}              # decides on last night's data
workflow: {start: web, core: [shop]}
expect: {once: [order], never: [STALE]}

scenarios:
  an-ordinary-day:
    summary: A decision six hours after an order does not see that order.
    result: done
    effects: {order: 1, purchase: 1}
    outcome: [STALE]
  a-column-is-dropped:
    summary: Poison stands for a dropped column. Purchasing's job fails at every read, and the shop notices nothing.
    faults: [{poison: replenish/orders_copy}]
    result: {done: 1, waiting: 1}
    effects: {order: 1, purchase: 0}
    outcome: [STUCK]

allow:
  - {rule: HW103, on: rows, because: "a row that the job cannot read stops the night's copy, and somebody is woken up"}
  - {rule: HW309, on: rows, because: "no contract between the teams: the point of this file"}
  - {rule: HW508, on: replenish, because: "the other point: last night's numbers, and a decision of today"}

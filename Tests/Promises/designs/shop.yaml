# Something of everything that a report can tell: findings, a waiver, a budget, a weakened log, scenarios that fail.
name: shop
summary: An order, a charge and a mail.
logs:
  weak: {protocol: raft, weaken: {persist_vote: false}}
channels:
  orders: {kind: topic, key: order_id, dlq: true, log: weak}
  sales: {kind: table, from: orders}
  jobs: {kind: queue, retention: 5m}
nodes:
  web: {kind: client, do: [{call: shop, retry: 1}]}
  shop: {team: sales, do: [{call: pay, retry: 1}, {write: order}, {publish: orders}]}
  pay: {do: [{effect: charge}]}
  mailer: {trigger: orders, do: [{read: sales, max_age: 1h}, {send: jobs}]}
  worker: {trigger: jobs, do: [{effect: email}]}
workflow: {start: web, core: [shop, pay, mailer, worker]}
expect: {once: [charge, email]}
budgets: {sync_depth: 1}
allow:
  - {rule: HW202, on: worker, because: a second mail does no harm, until: 2099-01-01}
scenarios:
  calm: {outcome: []}
  outage: {faults: [{crash: pay, after: work}, {crash: worker, before: work, restart: never}]}
  declared: {faults: [{drop: pay -> shop}], outcome: [DUP]}
  unstruck: {faults: [{drop: pay -> shop, nth: 9}]}

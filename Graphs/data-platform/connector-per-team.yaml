# Design (b): every team runs a connector and keeps its own copy. The data is fresh, but stored three times.
name: connector-per-team
summary: Data for others as one copy per team. Each copy drifts by itself, and a rerun adds rows twice.
horizon: 1h
channels:
  orders: {kind: topic, key: order_id, schema: order.v1}
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop: {team: orders, do: [{tx: [{write: order}, {publish: orders}]}]}
  # Three times the same job: to run, to pay for, to repair. Each appends what it reads to its own table.
  to_purchasing: {team: purchasing, trigger: orders, do: [{write: purchasing_row}]}
  to_finance: {team: finance, trigger: orders, do: [{write: finance_row}]}
  to_marketing: {team: marketing, trigger: orders, do: [{write: marketing_row, key: order_id}]}
workflow: {start: web, core: [shop]}
expect:
  once: [order, purchasing_row, finance_row, marketing_row]
  all_or_none: [[order, purchasing_row, finance_row, marketing_row]]

scenarios:
  calm: {result: done, outcome: []}
  finance-reruns-after-a-crash:
    summary: The row was written, its offset was not. Only finance now counts this order twice.
    faults: [{crash: to_finance, after: finance_row}]
    result: done
    effects: {purchasing_row: 1, finance_row: 2, marketing_row: 1}
    outcome: [DUP]
  marketing-reruns-after-a-crash:
    summary: Only one of the three connectors has a key. Each copy has to get this right separately.
    faults: [{crash: to_marketing, after: marketing_row}]
    result: done
    effects: {purchasing_row: 1, finance_row: 1, marketing_row: 1}
    outcome: []
  a-row-that-finance-cannot-take:
    summary: Finance's connector fails at this row on every delivery. The other two store it, so the copies diverge.
    faults: [{poison: to_finance/finance_row}]
    result: waiting
    effects: {purchasing_row: 1, finance_row: 0, marketing_row: 1}
    outcome: [SAGA, STUCK]

allow:
  - {rule: HW103, because: "a connector that skips a row drifts in silence; this one at least stops"}
  - {rule: HW202, because: "two of three copies are appended without a key"}
  - {rule: HW403, because: "a copy is nothing that the others could take back"}

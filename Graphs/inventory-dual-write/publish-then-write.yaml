# Design (b): the event first. Now it cannot be lost, but it can announce a write that never happened.
name: publish-then-write
summary: Inventory, the other order. A crash between the two commits, and the shop shows goods that are not in stock.
horizon: 1h
channels:
  stock_changes: {kind: topic, key: receipt_id, schema: stock-change.v1}
nodes:
  dock: {kind: client, do: [{call: inventory}]}
  inventory:
    team: stock
    do:
      - {publish: stock_changes, event: StockChanged}
      # Swapping the two steps of write-then-publish moves the gap. It does not get smaller.
      - {write: stock, key: receipt_id}
  shop_window: {team: shop, trigger: stock_changes, do: [{write: availability, key: receipt_id}]}
workflow: {start: dock, core: [inventory, shop_window], must_complete: true}
expect:
  once: [stock, availability]
  all_or_none: [[stock, availability]]

scenarios:
  calm: {result: done, outcome: []}
  inventory-dies-between-the-two:
    summary: The event is published and the stock is never written. The window shows goods that are not booked.
    faults: [{crash: inventory, before: stock}]
    result: partial
    effects: {stock: 0, availability: 1}
    outcome: [ORPHAN, PARTIAL, SAGA]
  the-database-refuses-the-row:
    summary: Not only a crash. Any error of the second commit leaves the first one standing, and an event is not undone.
    faults: [{poison: inventory/stock}]
    result: partial
    effects: {stock: 0, availability: 1}
    outcome: [ORPHAN, PARTIAL, SAGA]
  the-request-gets-lost:
    summary: Only the dock knows of the pallet, and it does not retry.
    faults: [{drop: dock -> inventory}]
    result: refused
    effects: {stock: 0, availability: 0}
    outcome: [LOST]
  the-window-dies-after-writing:
    summary: The topic redelivers, and the key stops the second write.
    faults: [{crash: shop_window, after: work}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: []
  one-receipt-breaks-the-window:
    summary: The stock is written. The window fails on each delivery, and the event stays in the topic.
    faults: [{poison: shop_window/availability}]
    result: waiting
    effects: {stock: 1, availability: 0}
    outcome: [SAGA, STUCK]

allow:
  - {rule: HW101, because: "the dock asks once and nobody else remembers"}
  - {rule: HW103, because: "a record that cannot be shown blocks its partition; poisoned-partition is about that"}
  - {rule: HW201, on: inventory, because: "two commits are the point of this file"}
  - {rule: HW403, because: "an event cannot be taken back, only answered with another one"}

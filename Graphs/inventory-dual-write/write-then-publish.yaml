# Design (a): the database first, then the event. Two systems, two commits, and nothing that ties them together.
name: write-then-publish
summary: Inventory, dual write. A crash between the two commits, and the shop window never learns of the stock.
horizon: 1h
channels:
  stock_changes: {kind: topic, key: receipt_id, schema: stock-change.v1}
nodes:
  dock: {kind: client, do: [{call: inventory}]}
  inventory:
    team: stock
    do:
      - {write: stock, key: receipt_id}
      # A crash here leaves the stock changed, and nothing records that an event is still due.
      - {publish: stock_changes, event: StockChanged}
  shop_window: {team: shop, trigger: stock_changes, do: [{write: availability, key: receipt_id}]}
workflow: {start: dock, core: [inventory, shop_window], must_complete: true}
expect:
  once: [stock, availability]
  all_or_none: [[stock, availability]]

scenarios:
  calm: {result: done, outcome: []}
  inventory-dies-between-the-two:
    summary: >-
      The stock is written, the event is not, and no stored trigger will send it. STUCK work would be stored and could
      be found. This is PARTIAL, and only a comparison of the two databases would show it.
    faults: [{crash: inventory, after: stock}]
    result: partial
    effects: {stock: 1, availability: 0}
    outcome: [ORPHAN, PARTIAL, SAGA]
  inventory-dies-after-both:
    summary: Stock and window are both updated, but the dock gets no answer and cannot know that.
    faults: [{crash: inventory, after: work}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: [ORPHAN]
  the-request-gets-lost:
    summary: Only the dock knows of the pallet, and it does not retry.
    faults: [{drop: dock -> inventory}]
    result: refused
    effects: {stock: 0, availability: 0}
    outcome: [LOST]
  the-window-dies-after-writing:
    summary: The topic redelivers and the key stops the second write. The consumer side of this design is sound.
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
  - {rule: HW101, because: "the dock asks once and nobody else remembers; the file outbox has the cure"}
  - {rule: HW103, because: "a record that cannot be shown blocks its partition; poisoned-partition is about that"}
  - {rule: HW201, on: inventory, because: "two commits are the point of this file"}
  - {rule: HW403, because: "nothing takes the stock back; the outbox makes that unnecessary"}

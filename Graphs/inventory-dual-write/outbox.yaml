# Design (c): one commit. The event is a row beside the stock, and a relay publishes it afterwards, at least once.
name: outbox
summary: Inventory with an outbox. Stock and event commit together; the consumer must drop duplicates.
horizon: 1h
channels:
  stock_changes: {kind: topic, key: receipt_id, schema: stock-change.v1}
nodes:
  dock: {kind: client, do: [{call: inventory, retry: 3}]}
  inventory:
    team: stock
    do:
      - tx:
          - write: stock
          - {publish: stock_changes, event: StockChanged}
  shop_window:
    team: shop
    trigger: stock_changes
    do: [{write: availability, key: receipt_id}]    # not the record's id: what is published again gets a new one
workflow: {start: dock, core: [inventory, shop_window], must_complete: true}
expect:
  once: [stock, availability]
  all_or_none: [[stock, availability]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  inventory-dies-between-the-two:
    summary: The open transaction is rolled back, the dock retries, and both stock and event are committed.
    faults: [{crash: inventory, after: stock}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: []
  inventory-dies-after-the-commit:
    summary: The relay publishes the row again, and the key deduplicates it. The dock's retry succeeds.
    faults: [{crash: inventory, after: work}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: []
  the-window-is-down-for-ten-minutes:
    summary: The event waits in its topic. The producer is not affected.
    faults: [{down: shop_window, at: 0s, for: 10m}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: []
  inventory-is-gone-for-an-hour:
    summary: Inventory commits, and crashes before it replies. The goods are booked, but the dock gets no answer.
    faults: [{crash: inventory, after: work, restart: 1h}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: [ORPHAN]
  one-receipt-breaks-the-window:
    summary: An outbox does not help against a poison record.
    faults: [{poison: shop_window/availability}]
    result: waiting
    effects: {stock: 1, availability: 0}
    outcome: [SAGA, STUCK]

allow:
  - {rule: HW103, because: "the window must not skip a change in silence; lag is what the alarm looks at"}
  - {rule: HW403, because: "nothing can refuse after the commit, so there is nothing to take back"}

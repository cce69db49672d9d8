# Design (d): the request only publishes, and inventory reads its own event like any other consumer. One commit again:
# the `tx` stores the event, and recognises a retry of the dock.
name: listen-to-yourself
summary: Inventory that reads its own topic. The event is the truth and the database follows, a moment late.
horizon: 1h
channels:
  stock_changes: {kind: topic, key: receipt_id, schema: stock-change.v1}
nodes:
  dock: {kind: client, do: [{call: inventory.book, retry: 3}]}
  inventory:
    team: stock
    handlers:
      book: [{tx: [{publish: stock_changes, event: StockChanged}]}]     # "booked" means: it will be in the log
      # A read of inventory before this has run sees the old stock, even right after the reader's own request. A check
      # such as "is there one left?" made in `book` would decide on old data.
      stock_changes: [{write: stock, key: receipt_id}]
  shop_window: {team: shop, trigger: stock_changes, do: [{write: availability, key: receipt_id}]}
workflow: {start: dock, core: [inventory, shop_window], must_complete: true}
expect:
  once: [stock, availability]
  all_or_none: [[stock, availability]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  inventory-dies-between-the-two:
    summary: Published, but the stock is not yet written. The topic redelivers until it is.
    faults: [{crash: inventory, before: stock}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: []
  inventory-dies-after-writing:
    summary: Written and not yet acknowledged. The key tells the second delivery that nothing is left to do.
    faults: [{crash: inventory, after: work, nth: 2}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: []
  the-dock-is-never-told:
    summary: The event is stored and both consumers process it, inventory an hour late. The dock gets no answer.
    faults: [{crash: inventory, after: work, restart: 1h}]
    result: done
    effects: {stock: 1, availability: 1}
    outcome: [ORPHAN]
  inventory-cannot-read-its-own-event:
    summary: The shop window is updated and the stock is not. Two consumers of one topic can disagree for a long time.
    faults: [{poison: inventory/stock}]
    result: waiting
    effects: {stock: 0, availability: 1}
    outcome: [SAGA, STUCK]

allow:
  - {rule: HW103, because: "neither reader may skip a change in silence"}
  - {rule: HW403, because: "a booked change is a fact; both readers only have to catch up"}

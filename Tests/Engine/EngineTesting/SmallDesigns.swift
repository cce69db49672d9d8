/// Designs that the tests of several targets run.
package enum SmallDesigns {
  package static let called = """
    name: called
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{write: row}]}
    """

  package static let queued = """
    name: queued
    channels: {orders: {kind: queue, lease: 5s, max_deliveries: 3, dlq: true}}
    nodes:
      web: {kind: client, do: [{send: orders, key: order_id}]}
      worker: {trigger: orders, work: idempotent, do: [{write: row, key: order_id}, {effect: mail, key: order_id}]}
    """

  /// The decision comes when the table has had time enough to take the fact in.
  package static let table = """
    name: table
    channels: {facts: {kind: topic}, view: {kind: table, from: facts, every: 1m}}
    nodes:
      web: {kind: client, do: [{publish: facts}, {call: reader, timeout: 1h}]}
      reader: {do: [{compute: think, takes: 6m}, {read: view, max_age: 5m}, {effect: decision}]}
    """
}

import Explaining
import LabEngine
public import Results

/// Gives each request of a trace one name.
///
/// An effect with a `key` is recorded under that field's value (`order-1`), and all else under the request (`web-1`).
public struct RequestNames: Sendable {
  /// By root trigger; for lookup only.
  private var names: [UInt64: String] = [:]

  public init(in trace: some Sequence<TraceEvent>) {
    for event in trace {
      guard let root = event.root, names[root] == nil, event.namesRequest else { continue }
      names[root] = event.key
    }
  }

  /// The event under the name of its item or request. The key stays beside it if it is the value of another request.
  public func naming(_ event: TraceEvent) -> TraceEvent {
    // The key of a row access names the row.
    guard event.isEffect, event.attempt == nil, let key = event.key, let name = event.root.flatMap({ names[$0] })
    else { return event }
    let value = key.withoutInstance
    let isOwn = value.split(separator: "-").last == name.split(separator: "-").last
    var event = event
    event.key = event.item ?? name + key.dropFirst(value.count) + (isOwn ? "" : " (key \(value))")
    return event
  }
}

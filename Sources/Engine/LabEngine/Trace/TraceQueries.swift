package import ProgressGraph
import Results

/// Scans of a whole trace, which reports leave to this optimized module.
extension [TraceEvent] {
  /// The request of an event. The network's events belong to the request that sent the message.
  package func request(at position: Int) -> UInt64? {
    let event = self[position]
    if let root = event.root { return root }
    guard event.place == nil, let cause = event.cause, cause < position else { return nil }
    return request(at: cause)
  }

  package func positions(ofRequest root: UInt64?) -> [Int] { indices.filter { request(at: $0) == root } }

  /// The place of the first event by any instance or replica of `owner`.
  package func firstPlace(ofOwner owner: String) -> Edge.End? { first { $0.actor.withoutInstance == owner }?.place }
}

extension String {
  package var withoutInstance: String { String(prefix { $0 != "/" }) }
}

package import Primitives
package import ProgressGraph
import Properties

/// Splits a load run into report periods at faults and rate changes, and defines when expectations are checked.
package struct LoadPhases: Sendable {
  private static let mostCuts = 4

  /// The end of the load. Work that starts later is not checked against the latency and backlog expectations.
  private let end: SimInstant
  /// The times at which one report period of the run ends and the next begins, ascending.
  private(set) var cuts: [SimInstant] = []
  package private(set) var afterwards: SimInstant

  init(of load: Load, faults: [Fault], lastFault: SimInstant) {
    end = load.duration == nil ? .distantFuture : load.end
    afterwards = max(load.lastPartStart, lastFault)
    var changes = faults.compactMap { fault -> SimInstant? in
      if case .at(let start) = fault.point { start } else { nil }
    }
    var partEnd = SimInstant.start
    for part in load.parts {
      partEnd = partEnd + part.length
      changes.append(partEnd)
    }
    for instant in [afterwards] + changes.sorted() { cut(at: instant) }
  }

  /// Records the start of a fault whose time was not known in advance.
  mutating func disturb(from now: SimInstant, until end: SimInstant) {
    // Start the new period 1 µs later, because work that started at this instant is counted in the old one.
    let next = now + .microseconds(1)
    afterwards = max(afterwards, end, next)
    for instant in [next, afterwards] { cut(at: instant) }
  }

  func period(of instant: SimInstant) -> Int { cuts.count { $0 <= instant } }

  package func judgedFrom(after recovery: SimDuration) -> SimInstant {
    afterwards == .start ? .start : afterwards + recovery
  }

  func judges(_ start: SimInstant, after recovery: SimDuration) -> Bool {
    start >= judgedFrom(after: recovery) && start <= end
  }

  private mutating func cut(at instant: SimInstant) {
    guard instant > .start, instant < end, cuts.count < Self.mostCuts, !cuts.contains(instant) else { return }
    cuts.insert(instant, at: period(of: instant))
  }
}

extension Fault {
  /// True for a fault that never ends. Losing one of several instances for good is not such a fault: others take over.
  package func hasNoEnd(in graph: Graph) -> Bool {
    if case .crash(.node(let node), nil, _) = kind, instance != nil { return graph[node].instances == 1 }
    return !kind.heals
  }
}

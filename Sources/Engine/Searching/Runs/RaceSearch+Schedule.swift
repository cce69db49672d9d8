import Primitives
import ProgressGraph

extension RaceSearch {
  /// A `hold` fault as a plain value. Most reversals are duplicates or beyond the bounds, and never become a `Fault`.
  struct Hold: Equatable, Sendable {
    let target: FaultTarget
    let point: FaultPoint
    let nth: Int
    var until: StepID?
    var times: Int

    var fault: Fault { Fault(kind: .hold(target, until: until, times: times), point: point, nth: nth, text: "") }
  }

  /// The holds of a schedule, as the key of a table.
  struct Plan: Fingerprintable, Equatable {
    var holds: [Hold]

    func feed(into fingerprinter: inout Fingerprinter) {
      for hold in holds {
        if case .node(let node) = hold.target { fingerprinter.feed(node) }
        if case .before(.step(let step)) = hold.point { fingerprinter.feed(step) }
        if case .after(.step(let step)) = hold.point { fingerprinter.feed(step) }
        fingerprinter.feed(hold.until)
        fingerprinter.feed(hold.nth << 32 | hold.times)
      }
    }
  }

  /// The delays (`hold` faults) that force one interleaving.
  struct Schedule: Sendable {
    /// The injected delays (`hold` faults) of this interleaving, in the order in which they begin.
    var holds: [Hold] = []
    /// Other `hold` faults to try if the last of `holds` ends before the event that it waits for. They delay the
    /// trigger itself, because work that waits for a deadline (a redelivery) can overtake only an unstarted trigger.
    var fallback: [Hold]?

    /// Equal for schedules that differ only in what their last hold waits for.
    var openEnded: Plan {
      var plan = Plan(holds: holds)
      if let last = holds.indices.last {
        plan.holds[last].until = nil
        plan.holds[last].times = 0
      }
      return plan
    }
  }
}

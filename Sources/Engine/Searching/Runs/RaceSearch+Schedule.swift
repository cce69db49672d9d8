import LabEngine
import Primitives
import ProgressGraph

extension RaceSearch {
  /// A `hold` fault as a plain value. Most reversals are duplicates or beyond the bounds, and never become a `Fault`.
  struct Hold: Hashable, Sendable {
    let target: FaultTarget
    let point: FaultPoint
    let nth: Int
    var until: StepID?
    var times: Int
    var length: SimDuration?

    var fault: Fault {
      Fault(kind: .hold(target, until: until, times: times, length: length), point: point, nth: nth, text: "")
    }
  }

  /// The delays (`hold` faults) that force one interleaving.
  struct Schedule: Sendable {
    /// The injected delays (`hold` faults) of this interleaving, in the order in which they begin.
    var holds: [Hold] = []
    /// Other `hold` faults to try if the last of `holds` ends before the event that it waits for. They delay the
    /// trigger itself, because work that waits for a deadline (a redelivery) can overtake only an unstarted trigger.
    var fallback: [Hold]?
    /// Where each of `holds` makes a request late; empty if they reverse a conflict.
    var latePlaces: [LateRequests.Place] = []
    /// True if it reverses one conflict of a run whose only hold makes a request late. That is a simple race.
    var followsLateRequest = false

    /// The same holds, of which the last has no end. That of a late request has none already.
    var openEnded: [Hold] {
      var holds = holds
      if latePlaces.isEmpty, let last = holds.indices.last {
        holds[last].until = nil
        holds[last].times = .max
      }
      return holds
    }
  }
}

package import GraphNodes
package import Simulation

extension Execution {
  /// Why a run does not go on.
  package enum Ending: Equatable, Sendable {
    /// Nothing is left to do before the horizon.
    case rested(Simulator<LabMachine>.Rest)
    /// It would be busy forever (`Patience`), and is judged as at its horizon.
    case nonTerminating
    /// The same, because a chain of calls keeps growing.
    case unboundedRecursion
    /// It has reached the limit on steps or triggers. Nothing is known of its end.
    case exhausted
    /// Its driver has stopped it. What is unfinished says nothing about the design.
    case stopped
  }

  package var rest: Simulator<LabMachine>.Rest? {
    @inline(__always) get { if case .rested(let rest) = ending { rest } else { nil } }
  }
  package var isStopped: Bool { @inline(__always) get { ending == .stopped } }
  package var isBottomless: Bool { ending == .unboundedRecursion }
  package var isEndless: Bool { ending == .nonTerminating || isBottomless }

  /// True if the run can be judged as settled.
  package var isComplete: Bool { rest != nil || isEndless }
}

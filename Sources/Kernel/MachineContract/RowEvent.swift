public import Primitives

/// An access to a row of a node's database, made by one attempt to handle a request.
public struct RowEvent: Equatable, Sendable {
  public enum Outcome: UInt8, Sendable {
    case found, missing
    /// A conditional write in a transaction has passed its condition, and locks the row until the commit.
    case locked
    /// A conditional write waits until another write, which has locked the row, commits.
    case blocked
    /// The write to the row is committed. An `effect` observation for the write comes next.
    case wrote
    /// A write has overwritten a row that another attempt changed after the writer read it. Comes after the `effect`.
    case stale
    case refused
  }

  public var unit: WorkUnit
  public var step: StepID
  public var outcome: Outcome
  /// An id that tells apart the concurrent attempts and parallel branches on one node. No check result depends on it.
  public var attempt: UInt32

  public init(_ outcome: Outcome, unit: WorkUnit, step: StepID, attempt: UInt32) {
    (self.outcome, self.unit, self.step, self.attempt) = (outcome, unit, step, attempt)
  }
}

public enum LockChange: UInt8, Sendable {
  case taken, released
  /// The lock's lease has run out, whether its holder is dead or still working.
  case expired
}

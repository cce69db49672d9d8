public import Primitives

/// An access to a row of a node's database, made by one attempt to handle a request.
public struct RowEvent: Equatable, Sendable {
  public enum Outcome: UInt8, Sendable {
    case found, missing
    /// A statement of a transaction locks the row until the commit.
    case locked
    /// A statement waits for the transaction that has locked the row.
    case blocked
    /// The write to the row is committed. An `effect` observation comes next, unless the write is a transition.
    case wrote
    /// A write has overwritten a row that another attempt changed after the writer read it. Comes after the `effect`.
    case stale
    case refused
    /// A scan has taken its snapshot. `state` is the number of rows that it selected.
    case scanned
    /// The database aborts the transaction, which cannot be serialized or would close a cycle of waits.
    case unserializable, deadlocked
    /// A stream job has written its state, and sees the new value. `wrote` follows with the checkpoint, if one comes.
    case staged
    /// A step of a stream job finds that the row's window has closed. `state` is what the row had until then.
    case expired
  }

  public var unit: WorkUnit
  public var step: StepID
  public var outcome: Outcome
  /// An id that tells apart the concurrent attempts and parallel branches on one node. No check result depends on it.
  public var attempt: UInt32
  /// The `RowState` that the step saw or wrote.
  public var state: Int32

  public init(_ outcome: Outcome, unit: WorkUnit, step: StepID, attempt: UInt32, state: Int32 = 0) {
    (self.outcome, self.unit, self.step, self.attempt, self.state) = (outcome, unit, step, attempt, state)
  }
}

/// A change of a declared row that no step makes: it was created, has reached an age, or has expired.
public struct RowUpdate: Equatable, Sendable {
  /// A position in the design's `rows`.
  public var row: Int
  /// The row's first trigger.
  public var root: UInt64
  public var items: ItemPath
  public var state: Int32
  /// Zero for a new row.
  public var age: SimDuration
  /// True if the row is back at `initial`. `state` is what it had until then, and `age` is its `expires`.
  public var isExpiry: Bool

  public init(row: Int, root: UInt64, items: ItemPath = .none, state: Int32, age: SimDuration, isExpiry: Bool = false) {
    self.isExpiry = isExpiry
    (self.row, self.root, self.items, self.state, self.age) = (row, root, items, state, age)
  }

  public var lineage: Lineage { Lineage(root: root, items: items) }
}

public enum LockChange: UInt8, Sendable {
  case taken, released
  /// The lock's lease has run out, whether its holder is dead or still working.
  case expired
}

public import Primitives

/// The value of a row: `missing`, the position of one of its states, or the number of a counter.
public struct RowState: Hashable, Comparable, Fingerprintable, Sendable {
  public let raw: Int32

  public static let missing = RowState(raw: .min)
  /// The only other value of a row without `states`.
  public static let found = RowState(raw: 0)

  public init(raw: Int32) { self.raw = raw }

  public static func < (left: RowState, right: RowState) -> Bool { left.raw < right.raw }

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(Int(raw)) }
}

/// A row under `rows`, in the shared database or in one node (docs/rows.md#rows-with-states).
public struct DeclaredRow: Hashable, Sendable {
  /// So that a set of rows fits into a `RowSet`.
  public static let most = 64
  public static let mostStates = 32
  /// Of a counter's `range`.
  public static let mostValues = 101

  public var name: NameID
  public var field: NameID
  /// Empty for a counter, and for a row that only exists or not.
  public var states: [String] = []
  public var range: ClosedRange<Int32>?
  public var initial = RowState.missing
  /// The only node that uses it (`in`); nil for a row of the shared database.
  public var owner: NodeID?
  public var isInMemory = false
  /// After how long without a write it is back at `initial`.
  public var expires: SimDuration?

  public init(name: NameID, field: NameID) { (self.name, self.field) = (name, field) }

  public var hasValue: Bool { range != nil || !states.isEmpty }

  /// The values that the file can name.
  public var values: [RowState] {
    range?.map(RowState.init) ?? [.missing] + (0..<Int32(max(1, states.count))).map(RowState.init)
  }

  /// The state, with one value for all that a counter has outside its range.
  public func bounded(_ state: RowState) -> RowState {
    range?.contains(state.raw) == false ? RowState(raw: .max) : state
  }

  /// As the file writes it.
  public func name(of state: RowState) -> String {
    if range != nil { return String(state.raw) }
    return state == .missing ? "missing" : states.isEmpty ? "found" : states[Int(state.raw)]
  }

  /// `done`, or `[done, failed]`.
  public func name(of states: [RowState]) -> String {
    states.count == 1 ? name(of: states[0]) : "[\(states.map(name).joined(separator: ", "))]"
  }
}

/// Positions in `Graph.rows`.
public struct RowSet: OptionSet, Hashable, Sendable {
  public let rawValue: UInt64

  public init(rawValue: UInt64) { self.rawValue = rawValue }
  public init(row: Int) { rawValue = 1 << UInt64(row) }

  public var positions: [Int] { (0..<UInt64.bitWidth - rawValue.leadingZeroBitCount).filter(has) }

  public func has(_ row: Int) -> Bool { rawValue >> UInt64(row) & 1 == 1 }
}

/// The isolation level of a `tx` (docs/rows.md#isolation).
public enum Isolation: String, CaseIterable, Sendable {
  case readCommitted = "read_committed"
  case repeatableRead = "repeatable_read"
  case serializable
}

/// The database whose locks and isolation levels the rows have (docs/rows.md#isolation).
public enum Database: String, CaseIterable, Sendable {
  case postgresql, mysql

  public var title: String {
    switch self {
    case .postgresql: "PostgreSQL"
    case .mysql: "MySQL"
    }
  }

  public var defaultIsolation: Isolation {
    switch self {
    case .postgresql: .readCommitted
    case .mysql: .repeatableRead
    }
  }
}

extension Expectations {
  /// The states in which a row may remain.
  public struct Ending: Equatable, Sendable {
    /// A position in `Graph.rows`.
    public var row: Int
    public var states: [RowState]

    public init(row: Int, states: [RowState]) { (self.row, self.states) = (row, states) }
  }

  /// What is true or not at one moment of a run, for one value of a field.
  public enum Term: Equatable, Sendable {
    case row(Int, [RowState])
    /// It happened, and was not compensated.
    case effect(NameID)
    /// A wait has taken it.
    case signal(NameID)

    public var row: Int? { if case .row(let row, _) = self { row } else { nil } }
    public var isSignal: Bool { if case .signal = self { true } else { false } }
  }

  public struct Implication: Equatable, Sendable {
    public var condition: Term
    public var consequence: Term
    /// True with `not`, false with `then`.
    public var isNegated: Bool
    /// True if it must hold at every moment, and not only at the end.
    public var isAlways: Bool
    /// Its `by`, if it has one.
    public var scope: Scope?

    /// The requests that are compared together.
    public struct Scope: Equatable, Sendable {
      /// Nil for each request alone.
      public let field: NameID?

      public init(field: NameID?) { self.field = field }
    }

    public init(if condition: Term, then consequence: Term, isNegated: Bool, isAlways: Bool = false) {
      self.isAlways = isAlways
      (self.condition, self.consequence, self.isNegated) = (condition, consequence, isNegated)
    }

    public var terms: [Term] { [condition, consequence] }
  }
}

extension Graph {
  /// The name of the term's row, effect or signal.
  public func name(in term: Expectations.Term) -> NameID {
    switch term {
    case .row(let row, _): rows[row].name
    case .effect(let name), .signal(let name): name
    }
  }

  /// `voucher`, or `map=done`.
  public func text(of term: Expectations.Term) -> String {
    guard case .row(let row, let states) = term else { return self[name(in: term)] }
    return "\(self[rows[row].name])=\(states.map(rows[row].name).joined(separator: "|"))"
  }

  /// `if voucher not map=done`.
  public func text(of implication: Expectations.Implication) -> String {
    "if \(text(of: implication.condition)) \(implication.isNegated ? "not" : "then") "
      + text(of: implication.consequence) + (implication.isAlways ? " always" : "")
      + (implication.scope.map { " by \($0.field.map { self[$0] } ?? "none")" } ?? "")
  }
}

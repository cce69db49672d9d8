public import Primitives

/// A log as people look at it: replicas by positions, with who orders, who stores and who decides.
public struct LogPicture: Equatable, Sendable {
  /// One machine, or one segment of it where its log is a chain.
  public struct Row: Equatable, Sendable {
    /// What the machine is called, and its segment if there are several: `bookie 2 L1`.
    public var name: String
    /// `leader`, `bookie`, `sequencer`; with its epoch where it has one: `leader t3`.
    public var role: String
    public var isUp: Bool
    public var isPaused: Bool
    /// The first cell is at this position.
    public var firstPosition: UInt64
    public var cells: [Cell]
    /// `fenced`, `sealed`, `log end 3`.
    public var facts: [String]
    /// The role and facts as release 0.3.0 abbreviated them, which its lessons still match; nil if they are the same.
    var terse: [String]?
    /// Whose row it is; nil in a picture that no machine stands behind.
    public var machine: MachineID?

    public init(
      _ name: String, role: String, isUp: Bool, isPaused: Bool, firstPosition: UInt64 = 1, cells: [Cell] = [],
      facts: [String] = [], machine: MachineID? = nil
    ) {
      self.machine = machine
      (self.name, self.role, self.isUp, self.isPaused) = (name, role, isUp, isPaused)
      (self.firstPosition, self.cells, self.facts) = (firstPosition, cells, facts)
    }
  }

  public struct Cell: Equatable, Sendable {
    public enum State: UInt8, Sendable {
      case stored, committed
      /// Beyond the end that the log was given: never readable.
      case garbage
      /// Nothing is stored here.
      case hole
    }
    /// The payload, `·` for an entry of the protocol's own.
    public var text: String
    public var isNoOp: Bool { text == Self.noOp }
    static let noOp = "·"
    public var epoch: UInt64
    public var isDurable: Bool
    public var state: State

    public init(_ text: String, epoch: UInt64, isDurable: Bool, state: State) {
      (self.text, self.epoch, self.isDurable, self.state) = (text, epoch, isDurable, state)
    }
  }

  /// One link of a log that is a chain.
  public struct Segment: Equatable, Sendable {
    /// `ledger 2`, `native`.
    public var name: String
    /// Counted from 1.
    public var first: UInt64
    /// Nil while it is open, and less than `first` if it was closed empty.
    public var last: UInt64?
    /// True if the log of another protocol holds it.
    public var isHosted = false
  }

  public var rows: [Row]
  /// Empty unless the log is a chain.
  public var segments: [Segment] = []
  /// Of the log as a whole, in order: `committed 3`, `ISR 1 2`, `loglet 2: open from 3`.
  public var facts: [String]
  /// As release 0.3.0 abbreviated them; nil if they are the same.
  var terseFacts: [String]?

  public init(rows: [Row], facts: [String], terse: [String]? = nil, segments: [Segment] = []) {
    (self.rows, self.facts, terseFacts) = (rows, facts, terse)
    self.segments = segments
  }
}

extension LogPicture {
  /// How many lines contain a text. Lessons of release 0.3.0 look for its abbreviations, so those are tried first.
  public func countLines(containing text: String) -> Int {
    func count(_ facts: [String], _ words: (Row) -> [String]) -> Int {
      let lines = rows.map { row in
        let (words, state) = (words(row), row.isUp ? row.isPaused ? "paused" : "" : "down")
        return ([row.name, words[0], state] + words.dropFirst()).joined(separator: " ")
      }
      return (facts + lines).count { $0.contains(text) }
    }
    let terse = count(terseFacts ?? facts) { $0.terse ?? [$0.role] + $0.facts }
    return terse > 0 ? terse : count(facts) { [$0.role] + $0.facts }
  }

  /// True for any difference: a machine may have changed its role, and none of its cells. False where no older picture
  /// is known.
  public func hasChanged(_ row: Row, since older: LogPicture?) -> Bool {
    older.map { $0.rows.first { $0.name == row.name } != row } ?? false
  }
}

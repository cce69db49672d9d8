import GraphFile
public import LabEngine
import LogBench
public import Primitives
public import Results
public import Tracing

/// A session as it is kept while nobody looks: how every branch began, and where the person stood. Branches are run
/// anew from that; their ends are kept as hashes, so that nobody is shown another run without being told.
public struct SavedSession: Equatable, Sendable {
  /// The version of the layout that is written; every earlier one is read.
  public static let formatVersion = 2

  /// The version of the engine that ran it.
  public var engine: String
  /// As messages name it; opening a session reads no graph file.
  public var file: String
  /// The files that it was opened from, whatever the current folder was. Up to 0.5.0, equal files shared a session.
  public var designPaths: [String] = []
  /// The graph as it was read, byte for byte.
  public var graphText: String
  public var seed: UInt64
  public var logs: LogChoice
  /// In order of creation; the first is a run from the start.
  public var branches: [Branch]
  public var point: LabPoint
  /// Of the point.
  public var stateHash: UInt64
  /// Points and deeds in the engine's own notation (`LabPoint`, `LabDeed`).
  public var bookmarks: [String]
  public var done: [String]
  public var undone: [String]
  /// The moments that the point, the bookmarks and the deeds mean, each once; none in `headway.session/1`.
  public var moments: [Moment] = []
  /// What the screen looked like, in its own words. The engine does not read them.
  public var screen: [String]

  public struct Moment: Equatable, Sendable {
    public var point: LabPoint
    public var anchor: Anchor

    public init(point: LabPoint, anchor: Anchor) { (self.point, self.anchor) = (point, anchor) }
  }

  public struct Branch: Equatable, Sendable {
    public var name: String
    public var isDeleted: Bool
    public var beginning: Beginning
    public var tip: Int
    /// At the tip.
    public var stateHash: UInt64
    /// As `RunOutcome.outcome`.
    public var outcome: String?
    /// What versions before the one that saved it made of it, where that was something else.
    public var earlier: [RunOutcome] = []

    public init(name: String, isDeleted: Bool, beginning: Beginning, tip: Int, stateHash: UInt64) {
      self.name = name
      self.isDeleted = isDeleted
      self.beginning = beginning
      self.tip = tip
      self.stateHash = stateHash
    }
  }

  public enum Beginning: Equatable, Sendable {
    /// A run from the start. Faults are interventions in the engine's notation.
    case run(NamedLoad, faults: [String], choices: ForcedChoices)
    /// An intervention at a step of an earlier branch.
    case fork(LabPoint, SavedIntervention)
  }

  public init(
    engine: String = RunFile.engineVersion, file: String, graphText: String, seed: UInt64, logs: LogChoice,
    branches: [Branch], point: LabPoint, stateHash: UInt64, bookmarks: [String] = [], done: [String] = [],
    undone: [String] = [], screen: [String] = []
  ) {
    (self.engine, self.file, self.graphText) = (engine, file, graphText)
    (self.seed, self.logs, self.branches) = (seed, logs, branches)
    (self.point, self.stateHash, self.bookmarks) = (point, stateHash, bookmarks)
    (self.done, self.undone, self.screen) = (done, undone, screen)
  }

  /// What sessions of one design are known by: its text, and what decides every run of it.
  public static func key(graphText: String, seed: UInt64, logs: LogChoice) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: graphText)
    fingerprinter.feed(seed)
    fingerprinter.feed(name: logs.rawValue)
    return fingerprinter.value
  }

  /// Read anew each time.
  public var design: LoadedGraph {
    BenchRecipe(graphText).flatMap { try? Lab.load($0, file: file) } ?? Lab.load(Array(graphText.utf8), file: file)
  }
  public var options: RunOptions { RunOptions(seed: seed, logs: logs) }

  public var key: UInt64 { Self.key(graphText: graphText, seed: seed, logs: logs) }

  /// Why a saved session cannot be gone on with: it names what it does not have.
  public struct Damage: Error, Equatable {
    public var message: String
  }
}

extension LoadedGraph {
  /// What sessions of this graph are known by.
  public func sessionKey(_ options: RunOptions) -> UInt64 {
    SavedSession.key(graphText: storedText, seed: options.seed, logs: options.logs)
  }
}

import LabTesting
import Testing

/// All designs of the library, also the large ones.
enum Library {
  /// Their paths below `Graphs`.
  static let names = TextFile.names(in: Repository.path("Graphs"), ending: "").filter { $0 != ".." }.flatMap { folder in
    TextFile.names(in: Repository.path("Graphs/\(folder)"), ending: ".yaml").map { "\(folder)/\($0)" }
  }

  /// `coupling` only estimates these, because a run without faults is endless or too long.
  static let estimated = [
    "agent-swarm/agents-call-each-other.yaml", "agent-swarm/blackboard.yaml",
    "monthly-statement/default-poll-interval.yaml",
  ]

  /// The designs of this sweep for which `coupling` has runs.
  static let measuredSample = Sweep.sample(names).filter { !estimated.contains($0) }

  static func text(_ name: String) throws -> String { try #require(TextFile.read(Repository.path("Graphs/\(name)"))) }
}

import LabTesting
import Testing

/// The designs of the library, also those with many nodes.
enum Library {
  /// Their paths below `Graphs`.
  static let names = Repository.designs

  /// `coupling` only estimates these, because a run without faults is endless or too long.
  static let estimated = [
    "agent-swarm/agents-call-each-other.yaml", "agent-swarm/blackboard.yaml",
    "monthly-statement/default-poll-interval.yaml",
  ]

  /// The designs of this sweep for which `coupling` has runs.
  static let measuredSample = Sweep.sample(names).filter { !estimated.contains($0) }

  static func text(_ name: String) throws -> String { try #require(TextFile.read(Repository.path("Graphs/\(name)"))) }
}

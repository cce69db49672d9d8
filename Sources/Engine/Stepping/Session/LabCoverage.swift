import LabEngine
import ProgressGraph
import Properties
public import Results
import Tracing

/// How much of the design a session has been through, on the branch shown and on all of them.
public struct LabCoverage: Equatable, Sendable {
  /// What the expectations need to have happened at least once.
  public struct Sometimes: Equatable, Sendable {
    /// `charge happens`.
    public var name: String
    public var isOnBranch: Bool
    public var isOnAny: Bool

    public var standing: String { isOnBranch ? "on this branch" : isOnAny ? "on another branch" : "never seen" }
  }
  public var branch = CoverageReport(parts: [])
  public var session = CoverageReport(parts: [])
  public var sometimes: [Sometimes] = []

  init() {}

  /// `nodes 6/7, all branches 7/7` for each thing that is counted, and what no branch has come to.
  public var lines: [(reached: String, missing: String)] {
    zip(branch.parts, session.parts).filter { $1.total > 0 }.map { branch, session in
      var reached = "\(branch.words) \(branch.reached)/\(branch.total)"
      if session.reached != branch.reached { reached += ", all branches \(session.reached)/\(session.total)" }
      let missing = session.missing.isEmpty ? "" : "  not yet: " + session.missing.joined(separator: ", ")
      return (reached, missing)
    }
  }

  /// - Parameter graph: as the file has it.
  init(of current: Int, among branches: [LabBranch], in graph: Graph) {
    var all = branches[0].coverage
    for branch in branches.dropFirst() { all.merge(branch.coverage) }
    branch = branches[current].coverage.report(graph)
    session = all.report(graph)
    sometimes = Properties.Sometimes.all(in: graph).map { sometimes in
      Sometimes(
        name: sometimes.name(in: graph), isOnBranch: branches[current].judgement.reached.contains(sometimes),
        isOnAny: branches.contains { $0.judgement.reached.contains(sometimes) })
    }
  }
}

extension CoverageReport.Part {
  /// As people read it.
  fileprivate var words: String {
    switch name {
    case "halfPoints": "half-done steps"
    case "faultKinds": "fault kinds"
    case _: name
    }
  }
}

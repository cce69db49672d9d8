import GraphNodes
import LabEngine
import ProgressGraph
import Properties
public import Results

/// How much of the design a session has been through, on the branch shown and on all of them.
public struct LabCoverage: Equatable, Sendable {
  /// What the expectations need to have happened at least once.
  public struct Sometimes: Equatable, Sendable {
    /// `charge happens`.
    public var name: String
    public var isOnBranch: Bool
    public var isOnAny: Bool

    public init(_ name: String, onBranch isOnBranch: Bool, onAny isOnAny: Bool) {
      (self.name, self.isOnBranch, self.isOnAny) = (name, isOnBranch, isOnAny)
    }

    public var standing: String { isOnBranch ? "on this branch" : isOnAny ? "on another branch" : "never seen" }
  }
  public var branch: CoverageReport
  public var session: CoverageReport
  public var sometimes: [Sometimes]

  public init(
    branch: CoverageReport = CoverageReport(parts: []), session: CoverageReport = CoverageReport(parts: []),
    sometimes: [Sometimes] = []
  ) {
    (self.branch, self.session, self.sometimes) = (branch, session, sometimes)
  }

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
    let texts = FaultText(graph: graph)
    var all = branches[0].coverage
    for branch in branches.dropFirst() { all.merge(branch.coverage) }
    branch = branches[current].coverage.report(graph, texts)
    session = all.report(graph, texts)
    sometimes = Properties.Sometimes.all(in: graph).map { sometimes in
      Sometimes(
        sometimes.name(in: graph), onBranch: branches[current].judgement.reached.contains(sometimes),
        onAny: branches.contains { $0.judgement.reached.contains(sometimes) })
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

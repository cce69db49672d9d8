import LabEngine
import ProgressGraph

extension RunFile {
  /// What is wrong with the label `faults`, which the trace and the verdict blame: an action that none of the faults
  /// explains is a contradiction within the file. Nil where every such action is explained.
  ///
  /// Only the kinds are compared: which machine and when is in the actions, and a shrunk run may have lost a part.
  func unexplained(by faults: [Fault]) -> String? {
    let kinds = faults.map(\.kind.keyword)
    let action = actions.first { action in
      let verb = action.prefix { $0 != " " }
      let culprits = Self.culprits.filter { $0.verb == verb }
      return !culprits.isEmpty && !culprits.contains { kinds.contains($0.fault) }
    }
    return action.map { "`\($0)` comes from a fault, but the file lists no fault of that kind" }
  }

  /// Which fault an action belongs to, by its verb; the others happen by themselves.
  private static let culprits: [(verb: String, fault: FaultKeyword)] = [
    ("crash", .crash), ("restart", .crash), ("pause", .pause), ("resume", .pause), ("refuse", .down),
    ("accept", .down), ("late", .down), ("sever", .partition), ("heal", .partition), ("poison", .poison),
    ("drop", .drop), ("lose", .drop),
    ("duplicate", .duplicate), ("twice", .duplicate),
    ("refuse", .deploy), ("crash", .deploy), ("restart", .deploy), ("accept", .deploy), ("change", .deploy),
    ("shutdown", .deploy),
  ]
}

import Reporting
import Screen

/// Why the search for the fix of one problem has no edit. A reason says what stood in the way of the edits tried.
public enum MissingFix: Sendable {
  case noEdit(reason: String?)
  /// With the problem's number in the report of `check`, if it has one.
  case outOfTime(seconds: Int, reason: String?, entry: Int?)

  var title: String {
    switch self {
    case .noEdit: "No automatic fix"
    case .outOfTime(let seconds, _, _): "No automatic fix in \(seconds) s"
    }
  }

  var explanation: String {
    func because(_ reason: String?) -> String { reason.map { ": \($0.unquoted)" } ?? "" }
    switch self {
    case .noEdit(let reason): return "No edit was found\(because(reason))."
    case .outOfTime(_, let reason, let entry):
      let command = entry.map { " headway fix --entry \($0) --budget 5m searches for longer." } ?? ""
      return "Time ran out before an edit was found\(because(reason)).\(command)"
    }
  }
}

extension StyledLine {
  static func usualRemedy(_ words: String) -> StyledLine { StyledLine("Usual remedy: \(words).", Style(.good)) }
}

public import ProgressGraph
import Properties
package import Results
import Text

extension AnomalyCode {
  /// The anomaly in a few plain words, for a list or a title: `charge twice`, `payouts stuck`.
  public func headline(of subject: String) -> String {
    let state =
      switch self {
      case .dup: "twice"
      case .lost: "lost"
      case .stuck: "stuck"
      case .parked: "dead-lettered"
      case .partial: "half done"
      case .saga: "not undone"
      case .ooo: "out of order"
      case .orphan: "unanswered"
      case .overload: "overloaded"
      case .diverge: "went both ways"
      case .stale: "on stale data"
      case .state: "inconsistent"
      }
    return "\(subject) \(state)"
  }
}

extension ViolationReport {
  /// For a broken `always` or `never`, which "inconsistent" would not describe; nil for any other.
  package var momentHeadline: String? {
    if account?.reason == .forbiddenEffect { return "forbidden \(clipped(subject))" }
    guard let account, account.reason == .preconditionMissing, let condition = account.other,
      let needed = account.expected
    else { return nil }
    return "\(clipped(condition)) without \(clipped(needed))"
  }
}

public import ProgressGraph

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

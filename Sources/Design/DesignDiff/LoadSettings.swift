import DesignRules
import Primitives
import ProgressGraph

/// Compares overload protection and load expectations.
extension DesignDiff {
  func limits(_ before: Admission, _ after: Admission) -> Settings {
    [
      "max_waiting": limit("max_waiting", before.maxWaiting, after.maxWaiting),
      "max_wait": limit("max_wait", before.maxWait, after.maxWait),
      "rate": limit("rate", before.rate, after.rate),
    ]
  }

  func limits(_ before: Channel, _ after: Channel) -> Settings {
    let overflow = Remark.flip(
      from: before.overflow == .dropOldest, to: after.overflow == .dropOldest,
      on: .risky("drops its oldest records when it is full", because: "those records were already acknowledged"),
      off: .safe("refuses records when it is full", because: "their senders retry"))
    return [
      "max_waiting": limit("max_waiting", before.maxWaiting, after.maxWaiting), "overflow": overflow,
      "jitter": jitter(before.backoff?.jitter, after.backoff?.jitter),
    ]
  }

  func limits(_ before: Call, _ after: Call) -> Settings {
    let cache = Remark.risky("has different `cache` settings", because: "the callee gets every call after a restart")
    return [
      "retry_budget": limit("retry_budget", before.policy.budget, after.policy.budget),
      "breaker": limit("breaker", before.policy.breaker, after.policy.breaker),
      "jitter": jitter(before.policy.jitter, after.policy.jitter), "cache": before.cache == after.cache ? nil : cache,
    ]
  }

  /// Rates any change to a load limit as risky, because a limit prevents overload but also rejects work.
  private func limit<Value: Equatable>(_ key: String, _ before: Value?, _ after: Value?) -> Remark? {
    guard before != after else { return nil }
    guard after != nil else { return .risky("no longer has a `\(key)`", because: "an overload may outlast its cause") }
    return .risky(
      "has \(before == nil ? "a" : "a different") `\(key)` now",
      because: "this changes which work is refused; see `headway load`")
  }

  func jitter(_ before: Jitter?, _ after: Jitter?) -> Remark? {
    func width(_ jitter: Jitter) -> Double { if case .share(let share) = jitter { 2 * share } else { 1 } }
    guard let before, let after else { return nil }
    return .shift(
      from: width(before), to: width(after),
      up: .safe("has more retry jitter", because: "fewer retries arrive at once"),
      down: .risky("has less retry jitter", because: "more retries arrive at once"))
  }

  func loadExpectationChanges() -> [DesignChange] {
    unmatched(of: old, in: new).map { name, place in
      DesignChange(
        name, .risky("has a weaker load expectation", because: "the check is weaker: it accepts more overload"),
        at: .path(place), inOld: true
      )
    }
      + unmatched(of: new, in: old).map { name, place in
        DesignChange(name, .safe("has a stricter load expectation", because: "the check is stricter"), at: .path(place))
      }
  }

  /// The load expectations of `graph` that `other` lacks or weakens, for nodes and channels that exist in both.
  private func unmatched(of graph: Graph, in other: Graph) -> [(name: String, place: [String])] {
    let answers = graph.expectations.answers.enumerated().filter { _, demand in
      guard let node = other.node(named: graph[demand.node].name) else { return false }
      return !other.expectations.answers.contains {
        $0.node == node && $0.share >= demand.share && $0.within <= demand.within && $0.recovers <= demand.recovers
      }
    }
    let drains = graph.expectations.drains.filter { demand in
      guard let channel = other.channel(named: graph[demand.channel].name) else { return false }
      return !other.expectations.drains.contains { $0.channel == channel && $0.within <= demand.within }
    }
    return answers.map { (graph[$1.node].name, ["expect", "answers", "\($0)"]) }
      + drains.map { (graph[$0.channel].name, ["expect", "drains", graph[$0.channel].name]) }
  }
}

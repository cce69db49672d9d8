public import Primitives

/// Which steps of one handler can run together, and in which order.
extension GraphIndex {
  /// True if every attempt that reaches `later` has passed `earlier`.
  public func precedes(_ earlier: StepID, _ later: StepID) -> Bool {
    guard self[earlier].event == nil || self[earlier].event == self[later].event else { return false }
    let own = block(around: earlier)
    if graph.nesting(of: later).contains(where: { $0 > earlier && block(around: $0) == own }) { return true }
    guard let own, own.kind == .transaction else { return false }
    return precedes(own.owner, later)
  }

  /// True if an attempt cannot begin `earlier` once it has done `later`. Unlike `precedes`, it may skip `earlier`.
  public func neverFollows(_ earlier: StepID, _ later: StepID) -> Bool {
    guard earlier < later, !graph.isCompensation(earlier), !graph.isLeftBehind(earlier) else { return false }
    let common = graph.nesting(of: earlier).filter(graph.nesting(of: later).contains)
    return !common.contains { graph[$0].verb.forks || graph[$0].verb.iterations != nil }
  }

  /// True for a step behind an unconditional `stop` or `fail`.
  public func isUnreachable(_ step: StepID) -> Bool {
    steps(of: graph[step].handler).contains { graph.ends([$0]) && precedes($0, step) }
  }
}

extension Graph {
  /// True if these steps always end the handler, with a `stop` or a `fail`.
  public func ends(_ steps: [StepID]) -> Bool {
    steps.contains { self[$0].verb.endsHandler && self[$0].when == nil }
  }
}

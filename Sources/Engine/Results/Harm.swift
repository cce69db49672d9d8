package import ProgressGraph
package import Properties

/// A repeat, a broken invariant, a loss or half-done work in one run, whether or not an expectation forbids it.
package struct Harm: Hashable, Codable, Sendable {
  package let failure: FailureID
  package let isTolerated: Bool
  package let breaksExpectation: Bool

  /// False for unfinished work, because an edit can move the place at which it ends.
  package var hasFixedSubject: Bool { failure.code == .dup || failure.code == .state }

  /// A repeated message counts by what its consumers repeat, and by itself if the design describes none.
  package static func all(in judgement: Judgement, of graph: Graph) -> [Harm] {
    let violations = judgement.violations.map { FailureID($0.cause, in: graph) }
    let wrong = judgement.anomalies.filter { anomaly in
      switch anomaly.code {
      case .dup: anomaly.reason != .sentTwice || leavesDesign(anomaly, in: graph)
      // A counter that is changed twice shows as `STATE`, and not as `DUP`.
      case .state: true
      // A request that is dropped as a repeat of another counts as done.
      case .lost, .ooo, .orphan, .overload, .diverge, .stale, .stuck, .parked, .partial, .saga:
        [.keyShared, .runShared].contains(anomaly.reason)
      }
    }.map { anomaly in
      let failure = FailureID(anomaly, in: graph)
      return Harm(
        failure: failure, isTolerated: anomaly.tolerance != nil, breaksExpectation: violations.contains(failure))
    }
    let unfinished = judgement.requests.filter { request in
      guard request.outcome.result == .lost || request.outcome.result == .partial else { return false }
      // A caller that is refused between two of its own calls knows that, and leaves no work half done.
      return request.outcome.told == .ok || request.outcome.caller == nil
        || judgement.anomalies.contains { $0.root == request.root && [.lost, .partial, .saga].contains($0.code) }
    }
    return wrong
      + unfinished.map { request in
        let holder = request.outcome.holder.map { graph[graph[$0].node].name } ?? graph.name
        return Harm(
          failure: FailureID(request.outcome.result == .lost ? .lost : .partial, holder),
          isTolerated: judgement.anomalies.contains {
            $0.root == request.root && $0.code != .dup && $0.tolerance != nil
          },
          breaksExpectation: violations.contains { $0.code != .dup })
      }
  }

  private static func leavesDesign(_ message: Anomaly, in graph: Graph) -> Bool {
    guard let channel = message.site.flatMap({ graph[$0].verb.output }) else { return false }
    return !graph.handlers.contains { handler in
      handler.channels.contains { $0 == channel || graph[$0].subscriptions.contains(channel) }
        && (!handler.steps.isEmpty || endsWait(handler, in: graph))
    }
  }

  /// Such a handler needs no steps: those after the wait are its work.
  private static func endsWait(_ handler: Handler, in graph: Graph) -> Bool {
    graph.steps.contains { step in
      graph[step.handler].node == handler.node && step.verb.awaitedSignals.contains { graph[$0] == handler.name }
    }
  }
}

/// One run of a search, with or without any harm.
package struct RunHarms: Equatable, Codable, Sendable {
  package let run: RunSpecification
  package let harms: [Harm]

  package init(_ harms: [Harm], in run: RunSpecification) {
    self.harms = harms
    self.run = run
  }
}

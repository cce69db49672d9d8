import Primitives
import ProgressGraph

/// What a step does before the next one begins, which decides where it may move.
extension GraphIndex {
  /// These steps and all that are nested in them, in file order.
  func nested(in steps: [StepID]) -> [StepID] {
    eachOnce(steps.flatMap { [$0] + nested(in: graph.blocks(of: $0).flatMap(\.steps)) })
  }

  /// The same with the steps of every handler that they call, directly or not.
  func work(of steps: [StepID]) -> [StepID] {
    var work = nested(in: steps)
    var called: Set<HandlerID> = []
    var next = 0
    while next < work.count {
      if let callee = graph[work[next]].verb.callee, called.insert(callee).inserted { work += self.steps(of: callee) }
      next += 1
    }
    return work
  }

  /// True for an `effect`, and for the call of an external whose steps the design does not know.
  func isOutsideEffect(_ step: StepID) -> Bool {
    if case .effect = graph[step].verb { return true }
    guard let callee = graph[step].verb.callee else { return false }
    return graph[callee].steps.isEmpty && graph[graph[callee].node].kind == .external
  }

  func changesSomething(_ step: StepID) -> Bool {
    work(of: [step]).contains { graph[$0].verb.isEffectOrMessage || isOutsideEffect($0) }
  }

  /// True if the step changes something that no transaction of its node can include.
  func actsOutside(_ step: StepID) -> Bool {
    nested(in: [step]).contains { isOutsideEffect($0) || graph[$0].verb.callee != nil && changesSomething($0) }
  }

  /// True if the handler does some work before its reply and some after it, and so has chosen what the reply reports.
  func splitsWorkAtReply(_ handler: HandlerID) -> Bool {
    let work = steps(of: handler).filter { graph[$0].verb.category != .group && changesSomething($0) }
    return work.contains { self[$0].isAfterReply } && work.contains { !self[$0].isAfterReply && actsOutside($0) }
  }

  /// True if the step can turn the request down, so that the caller and the later steps depend on its outcome.
  func canRefuse(_ step: StepID) -> Bool {
    work(of: [step]).contains { id in
      let endsOwnHandler = graph[id].verb.isStop && graph[id].handler == graph[step].handler
      return graph[id].verb.isTerminalFail || endsOwnHandler || !graph[id].verb.arms.isEmpty
    }
  }

  /// True if these steps, or a handler that they call, can end in an error that is not retried.
  func canFailTerminally(_ steps: [StepID]) -> Bool { work(of: steps).contains { graph[$0].verb.isTerminalFail } }
}

extension Verb {
  var isFail: Bool { if case .fail = self { true } else { false } }
  fileprivate var isTerminalFail: Bool { if case .fail(_, isRetryable: false) = self { true } else { false } }
}

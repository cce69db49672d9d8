import DesignRules
import Primitives
import ProgressGraph

/// Compares the answers that calls and waits take. The steps of their arms are compared like any other.
extension DesignDiff {
  func answering(_ before: Wait, _ after: Wait, of one: StepID, _ other: StepID) -> Settings {
    let label = new[other].label
    let (took, takes) = (old.signalNames(at: one), new.signalNames(at: other))
    let bothAsk = before.isFromOutside && after.isFromOutside
    return [
      "wait": list(took, without: takes).map {
        .risky("no longer takes \($0) at `\(label)`", because: "the run goes on waiting after that answer")
      },
      "wait": list(takes, without: took).map {
        .risky("also takes \($0) at `\(label)`", because: "the later steps can now follow that answer too")
      },
      "from": .flip(
        from: before.isFromOutside, to: after.isFromOutside,
        on: .risky("waits for a person at `\(label)`", because: "the check is weaker: no node has to send the answer"),
        off: .risky("no longer waits for a person at `\(label)`", because: "only the signals of nodes are tried")),
      "takes": bothAsk && before.takes != after.takes
        ? .shift(
          from: old.responseTime(at: one), to: new.responseTime(at: other),
          up: .risky("gets its answer at `\(label)` later", because: "callers and leases may time out before it"),
          down: .risky(
            "gets its answer at `\(label)` sooner", because: "the check is weaker: less can expire during the wait"))
        : nil,
    ]
  }

  func firstTimeoutRemark(_ wait: Wait, _ label: String) -> Remark {
    .risky(
      "has a timeout at `\(label)` now",
      because: new.alwaysExits(wait.otherwise)
        ? "a slow answer now comes too late" : "the later steps also run without an answer")
  }

  /// The text of a `reply` matters only where an `is` names it.
  func replyNameRemark(_ one: StepID, _ other: StepID) -> Remark? {
    guard let before = old.outcomeName(of: one), let after = new.outcomeName(of: other), before != after else {
      return nil
    }
    let tested = oldIndex.testedReplies(of: old[one].handler) + newIndex.testedReplies(of: new[other].handler)
    guard tested.contains(before) || tested.contains(after) else { return nil }
    return .risky("replies `\(after)` instead of `\(before)`", because: "a caller's `is` tells them apart")
  }

  /// The text of a `fail` matters only where an `on_error` names it. A retryable error has no name.
  func errorNameRemark(_ one: StepID, _ other: StepID) -> Remark? {
    guard case .fail(let before, isRetryable: false) = old[one].verb,
      case .fail(let after, isRetryable: false) = new[other].verb, old[before] != new[after]
    else { return nil }
    let caught = old.caughtErrorNames + new.caughtErrorNames
    guard caught.contains(old[before]) || caught.contains(new[after]) else { return nil }
    return .risky("fails with `\(new[after])` instead of `\(old[before])`", because: "an `on_error` tells them apart")
  }

  /// An arm without steps does what an unlisted reply does.
  func replyRemark(_ one: StepID, _ other: StepID) -> Remark? {
    let label = new[other].label
    let (before, after) = (old.handledReplies(at: one), new.handledReplies(at: other))
    if let gone = list(before, without: after) {
      return .risky("no longer acts on \(gone) from `\(label)`", because: "it goes on as after any other reply")
    }
    return list(after, without: before).map {
      .safe("acts on \($0) from `\(label)`", because: "other replies are handled as before")
    }
  }

  /// Replies that come or go, as callers with `is` see them. Those may be updated later than the callee.
  func replyChanges(of handler: HandlerID, to same: HandlerID) -> [DesignChange] {
    let handled = oldIndex.callers(of: handler).flatMap(old.handledReplies)
    guard !handled.isEmpty else { return [] }
    let (before, after) = (old.replyNames(of: handler), new.replyNames(of: same))
    let remarks: [Remark?] = [
      list(before.filter(handled.contains), without: after).map {
        .breaking("no longer replies \($0)", because: "callers that are not updated branch on it")
      },
      list(after, without: before + handled).map {
        .risky("can reply \($0) now", because: "a caller without a branch for it goes on")
      },
    ]
    return remarks.compactMap(\.self).map { DesignChange(new[new[same].node].name, $0, at: .handler(same)) }
  }

  /// Nil if no name is left.
  private func list(_ names: [String], without others: [String]) -> String? {
    let rest = names.filter { !others.contains($0) }.map { "`\($0)`" }
    return rest.isEmpty ? nil : listed(rest)
  }
}

extension Graph {
  fileprivate var caughtErrorNames: [String] {
    steps.flatMap(\.verb.catches).compactMap { if case .named(let name) = $0.error { self[name] } else { nil } }
  }

  /// True if every path through these steps comes to a `stop`, or to a `fail` that no block can catch.
  fileprivate func alwaysExits(_ steps: [StepID]) -> Bool {
    steps.contains { id in
      let verb = self[id].verb
      guard self[id].when == nil else { return false }
      if verb.endsHandler { return verb.isStop || catchers(of: id).isEmpty }
      return verb.alwaysRunsABlock && inlineBlocks(of: id).allSatisfy { alwaysExits($0.steps) }
    }
  }

  fileprivate func handledReplies(at step: StepID) -> [String] {
    self[step].verb.arms.filter { !$0.steps.isEmpty }.map { self[$0.name] }
  }
}

extension GraphIndex {
  /// True for a `reply` of a handler on whose replies some caller branches.
  func isTestedReply(_ step: StepID) -> Bool {
    graph[step].verb.category == .reply && !testedReplies(of: graph[step].handler).isEmpty
  }

  fileprivate func testedReplies(of handler: HandlerID) -> [String] {
    graph.handlersSharingReplies(with: handler).flatMap { callers(of: $0) }.flatMap(graph.handledReplies)
  }
}

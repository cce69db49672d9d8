import DesignRules
import Primitives
import ProgressGraph

/// Compares blocks, and the error handling that they share with calls.
extension DesignDiff {
  /// Nil for a plain block, which changes no run. Its `when` is reported with its steps.
  func addedBlock(_ step: StepID) -> Remark? {
    guard !new[step].isPlainBlock else { return nil }
    let reason =
      if new[step].verb.isActivity {
        "an error or a crash repeats its finished steps"
      } else if new[step].verb.onError != .fail {
        "work that failed there now continues, and is not undone"
      } else {
        "the deadline can end it halfway"
      }
    return .risky("has a new block with \(keys(ofBlock: new[step]))", because: reason)
  }

  func removedBlock(_ step: StepID) -> Remark? {
    guard !old[step].isPlainBlock else { return nil }
    let reason =
      if old[step].verb.onError != .fail {
        "an error of its steps is no longer caught"
      } else if old[step].within != nil {
        "its steps can go on beyond the deadline"
      } else {
        "its steps have only the node's retries"
      }
    return .risky("no longer has a block with \(keys(ofBlock: old[step]))", because: reason)
  }

  private func keys(ofBlock step: Step) -> String {
    let keys = [
      ("`retry`", step.verb.isActivity), ("`within`", step.within != nil), ("`on_error`", step.verb.onError != .fail),
    ]
    return listed(keys.filter(\.1).map(\.0))
  }

  /// The steps that have entered or left a block which both versions have.
  func movesBetweenBlocks(_ pairs: [(old: StepID, new: StepID)], _ name: String) -> [DesignChange] {
    let blocks = pairs.filter { new[$0.new].verb.isBlock && !(old[$0.old].isPlainBlock && new[$0.new].isPlainBlock) }
    guard !blocks.isEmpty else { return [] }
    return pairs.filter { !new[$0.new].isPlainBlock }.compactMap { step in
      let (before, after) = (old.bodies(around: step.old), new.bodies(around: step.new))
      guard let block = blocks.first(where: { before.contains($0.old) != after.contains($0.new) }) else { return nil }
      let side = after.contains(block.new) ? "inside" : "outside"
      let remark = Remark.risky(
        "\(new.predicate(of: step.new)) \(side) the block `\(new[block.new].label)` now",
        because: "other retries, deadlines and fallbacks apply to it")
      return DesignChange(name, remark, at: .step(step.new))
    }
  }

  func attempts(_ before: BlockStep, _ after: BlockStep, of one: StepID, _ other: StepID) -> Settings {
    let label = new[other].label
    guard let was = before.policy, let now = after.policy else {
      return [
        "retry": .flip(
          from: before.policy != nil, to: after.policy != nil,
          on: .risky("retries `\(label)` as a whole", because: "an error or a crash repeats its finished steps"),
          off: .risky("no longer retries `\(label)` as a whole", because: "its steps have only the node's retries")),
        "timeout": nil, "backoff": nil, "factor": nil, "max_backoff": nil, "jitter": nil, "exhausted": nil,
      ]
    }
    let isDurable = new[new[new[other].handler].node].work == .durable
    return retryWaits(was, now, at: "`\(label)`", isDurable: isDurable) + [
      "retry": retryRemark(was, now, on: one, other),
      "backoff": backoffRemark(was.backoff, now.backoff, label),
      "jitter": jitter(was.jitter, now.jitter),
      "timeout": .shift(
        from: before.timeout, to: after.timeout,
        up: after.timeout == .forever
          ? .risky("has no timeout for `\(label)`", because: "an attempt that hangs is never repeated")
          : .safe("has a longer timeout for `\(label)`", because: "a slow attempt is not repeated"),
        down: .risky("has a shorter timeout for `\(label)`", because: "a slow attempt overlaps its retry")),
      nil: newIndex.hasSignalWait(in: other)
        ? .flip(
          from: before.restartsAfterWait, to: after.restartsAfterWait,
          on: .risky("restarts `\(label)` after a wait", because: "the steps before the wait happen again"),
          off: .safe("resumes `\(label)` at its wait", because: "the steps before the wait are not repeated"))
        : nil,
    ]
  }

  /// `on_error` and `within` of a call or a block.
  func errorHandling(of one: StepID, _ other: StepID) -> Settings {
    let label = new[other].label
    let (before, after) = (old.errorOutcome(of: one), new.errorOutcome(of: other))
    let noun = new[other].verb.isBlock ? "block" : "call"
    return [
      "on_error": before == after
        ? nil : .risky("handles a failure of `\(label)` differently", because: "\(after) when that \(noun) fails"),
      "within": .shift(
        from: old[one].within ?? .forever, to: new[other].within ?? .forever,
        up: new[other].within == nil
          ? .risky("has no deadline for `\(label)`", because: "it goes on for as long as its retries and waits last")
          : .safe("has a later deadline for `\(label)`", because: "it survives a longer outage"),
        down: .risky(
          "has \(old[one].within == nil ? "a" : "an earlier") deadline for `\(label)`",
          because: "it gives up on requests that can still take effect")),
    ]
  }
}

extension Graph {
  fileprivate func errorOutcome(of step: StepID) -> String {
    let errors = self[step].verb.catches.map { "`\(word(for: $0.error))`" }.sorted()
    return switch self[step].verb.onError {
    case .fail: "it fails as a whole"
    case .ignore: "it ignores the error"
    case .steps: errors.isEmpty ? "it runs fallback steps" : "it handles only \(errors.joined(separator: ", "))"
    }
  }
}

extension GraphIndex {
  fileprivate func hasSignalWait(in block: StepID) -> Bool {
    steps(of: graph[block].handler).contains {
      !graph[$0].verb.awaitedSignals.isEmpty && graph.bodies(around: $0).contains(block)
    }
  }
}

import DesignRules
import Primitives
import ProgressGraph

/// Steps that only one of the versions has, and what that means to those who relied on it. What a version has nowhere
/// any more, or for the first time, is told of the effect, the node or the channel itself.
extension DesignDiff {
  /// - Parameter step: of the old version.
  func farewell(to step: StepID, from same: HandlerID) -> Remark? {
    let change = "no longer has the step `\(old.phrase(of: step))`"
    if let parent = old[step].parent, old[parent].undo == step { return nil }
    switch old[step].verb {
    case .write where old[step].isTransition: return .risky(change, because: "the row keeps its earlier state")
    case .effect(let name, _), .write(let name, _, _):
      return makes(new, old[name]) ? .risky(change, because: "the effect now happens only elsewhere") : nil
    case .send(let send): return silence(change, on: send.channel)
    case .publish(let publish): return silence(change, on: publish.channel)
    case .call(let call) where call.isLocal:
      return .risky("no longer starts a background task", because: "its steps now delay the handler, or are not done")
    case .call(let call):
      guard let target = newIndex.node(named: old[call.target].name) else { return nil }
      let publishers = new[target].handlers.flatMap { new[$0].channels }.flatMap(newIndex.publishers)
      let isTold = newIndex.nodes(of: publishers).contains(new[same].node)
      // A call that only moved from one node to another.
      let before = callers(of: new[target].name, in: oldIndex)
      if let heir = callers(of: new[target].name, in: newIndex).first(where: { !before.contains($0) }) {
        return .safe(change, because: "`\(heir)` calls it now")
      }
      return isTold
        ? .safe(change, because: "a message starts that work now")
        : .risky(change, because: "`\(new[target].name)` no longer does that work for it")
    case .signal(let name, _): return .risky(change, because: "a `wait` for `\(old[name])` no longer gets this signal")
    case .wait(let wait):
      return .risky(change, because: "it continues without \(wait.isFromOutside ? "asking anybody" : "waiting")")
    case .checkpoint: return .risky(change, because: "a crashed run repeats more work")
    case .fail, .stop: return .risky(change, because: "work that ended there now continues")
    case .reply where oldIndex.isTestedReply(step):
      return .risky(change, because: "a caller's `is` may get another reply")
    case .reply: return .risky(change, because: "it replies only at the end, when its caller may have timed out")
    case .read where old[step].readsRow:
      return .risky(change, because: "what follows no longer depends on whether that row has been written")
    case .compute, .read: return .safe(change, because: "no other node is affected")
    case .block: return removedBlock(step)
    // What stood in them is told.
    case .transaction, .choose, .parallel, .each: return nil
    }
  }

  /// - Parameter step: of the new version.
  func welcome(to step: StepID, from handler: HandlerID) -> Remark? {
    let change = "has the new step `\(new.phrase(of: step))`"
    if let parent = new[step].parent, new[parent].undo == step { return nil }
    switch new[step].verb {
    case .write where new[step].isTransition:
      return .risky(change, because: "other steps find the row in another state")
    case .effect(let name, _), .write(let name, _, _):
      return makes(old, new[name])
        ? .risky(change, because: "another step has the same effect, so it can happen twice") : nil
    case .send(let send): return news(change, on: send.channel, event: send.event)
    case .publish(let publish): return news(change, on: publish.channel, event: publish.event)
    case .call(let call) where call.isLocal:
      return .risky("starts a new background task", because: "a crash loses its work, and its errors reach nobody")
    case .call(let call):
      let wasCalled = callers(of: new[call.target].name, in: oldIndex).contains(old[old[handler].node].name)
      // Whom else it waits for is the question of M1.
      let isTold = call.isAwaited && new[new[new[step].handler].node].work != .durable && !wasCalled
      return isTold ? nil : .unused(change)
    case .block: return addedBlock(step)
    case .fail(_, isRetryable: true): return .risky(change, because: "an attempt that continued there now fails")
    case .fail: return .risky(change, because: "work that continued there now fails and is undone")
    case .stop: return .risky(change, because: "the later steps are skipped")
    case .reply where newIndex.isTestedReply(step):
      return .risky(change, because: "a caller's `is` may get another reply")
    case .reply: return .safe(change, because: "its caller need not wait for the rest")
    case .wait: return .risky(change, because: "the later steps run later, or never")
    case .signal, .checkpoint, .compute, .read: return .unused(change)
    case .transaction, .choose, .parallel, .each: return nil
    }
  }

  /// By name, in the order of the file.
  private func callers(of target: String, in index: GraphIndex) -> [String] {
    let handlers = index.node(named: target).map { index.graph[$0].handlers } ?? []
    return index.nodes(of: handlers.flatMap(index.callers)).map { index.graph[$0].name }
  }

  // MARK: Messages

  /// A channel that gets less than before.
  private func silence(_ change: String, on channel: ChannelID) -> Remark? {
    guard let id = newIndex.channel(named: old[channel].name) else { return nil }
    let readers = eachOnce(newIndex.recipients(of: id).map { new[$0].node }).map { new[$0].name }
    guard !readers.isEmpty else { return .safe(change, because: "that channel has no consumer") }
    return !newIndex.publishers(to: id).isEmpty
      ? .risky(change, because: "\(listed(readers)) will no longer get this message")
      : .breaking(change, because: "no other step sends to that channel of \(listed(readers))")
  }

  /// A channel that gets more than before.
  private func news(_ change: String, on channel: ChannelID, event: NameID?) -> Remark {
    let readers =
      oldIndex.channel(named: new[channel].name).map { oldIndex.recipients(of: $0).map { old[old[$0].node].name } }
      ?? []
    let acting = newIndex.recipients(of: channel).filter { handler in
      readers.contains(new[new[handler].node].name)
        && newIndex.steps(of: handler).contains { newIndex[$0].event == nil || newIndex[$0].event == event }
    }.map { new[new[$0].node].name }
    return acting.isEmpty
      ? .unused(change)
      : .risky(change, because: "\(listed(acting)) will process this message too")
  }

  private func makes(_ graph: Graph, _ effect: String) -> Bool {
    graph.stepIDs.contains { graph.effect(of: $0) == effect }
  }
}

import DesignRules
import GraphFile
import Primitives
import ProgressGraph

/// What became of the nodes.
extension DesignDiff {
  func nodeChanges() -> [DesignChange] {
    let gone = old.nodeIDs.filter { newIndex.node(named: old[$0].name) == nil }.map { goneNode($0) }
    let added = new.nodeIDs.filter { oldIndex.node(named: new[$0].name) == nil }.map { id in
      DesignChange(new[id].name, .unused("is new"), at: .node(id))
    }
    return gone + sharedNodes.flatMap { changes(of: $0.old, to: $0.new) } + added
  }

  private func goneNode(_ id: NodeID) -> DesignChange {
    let remark =
      strandedCalls("was removed", to: old[id].handlers) ?? .risky("was removed", because: "its work is no longer done")
    return DesignChange(old[id].name, remark, at: .node(id), inOld: true)
  }

  private func changes(of one: NodeID, to other: NodeID) -> [DesignChange] {
    let (before, after) = (old[one], new[other])
    let kind = "is \(article(after.kind.rawValue)) instead of \(article(before.kind.rawValue))"
    let work = "has work `\(after.work.rawValue)` instead of `\(before.work.rawValue)`"
    let nature: Settings = [
      "kind": before.kind == after.kind ? nil : .risky(kind, because: "it fails in other ways"),
      "work": .shift(
        from: before.work.caseIndex, to: after.work.caseIndex, up: .safe(work, because: "it tolerates more faults"),
        down: .risky(work, because: "retried work is duplicated, or left half done")),
    ]
    let settings = (triggers(before, after) + nature + settings(before, after))
      .completed(from: old.settings(of: before), to: new.settings(of: after))
    return handlerChanges(of: one, to: other) + settings.changes(of: after.name) { .node(other, key: $0) }
  }

  // MARK: Handlers

  private func handlerChanges(of one: NodeID, to other: NodeID) -> [DesignChange] {
    var changes: [DesignChange] = []
    for handler in old[one].handlers {
      guard let same = counterpart(of: handler, in: other) else {
        // What a channel or a step started is told of that.
        guard old.channels(of: handler).isEmpty, !old[handler].isBackgroundTask else { continue }
        let method = old[handler].name.map { "`\($0)`" } ?? "calls without a method"
        let change = "no longer handles \(method)"
        let remark: Remark =
          old[handler].isRepair || old[handler].isFiredByTimer
          ? .risky(change, because: "its work is no longer done")
          : strandedCalls(change, to: [handler]) ?? .safe(change, because: "no node in this design calls it")
        changes.append(DesignChange(old[one].name, remark, at: .handler(handler), inOld: true))
        continue
      }
      if let change = replayChange(of: handler, to: same) { changes.append(change) }
      changes += stepChanges(of: handler, to: same) + readerChanges(of: handler, to: same)
    }
    for handler in new[other].handlers where new.channels(of: handler).isEmpty && !new[handler].isBackgroundTask {
      guard let name = new[handler].name, !old[one].handlers.contains(where: { old[$0].name == name }) else { continue }
      let change = "handles `\(name)` now"
      let remark: Remark =
        new[handler].isRepair ? .risky(change, because: "it runs beside the work that it repairs") : .unused(change)
      changes.append(DesignChange(new[other].name, remark, at: .handler(handler)))
    }
    return changes
  }

  /// The handler of the same name. `trigger: orders` with `do` is the same as a handler with the name `orders`.
  private func counterpart(of handler: HandlerID, in node: NodeID) -> HandlerID? {
    if let same = new[node].handlers.first(where: { new[$0].name == old[handler].name }) { return same }
    let channels = old.channels(of: handler)
    return channels.isEmpty ? nil : new[node].handlers.first { new.channels(of: $0) == channels }
  }

  /// The remark for removed handlers that had callers; nil if they had none.
  private func strandedCalls(_ change: String, to handlers: [HandlerID]) -> Remark? {
    let callers = oldIndex.nodes(of: handlers.flatMap(oldIndex.callers)).map { old[$0].name }
    guard !callers.isEmpty else { return nil }
    return .breaking(change, because: "calls from \(listed(callers)) fail until every instance is updated")
  }

  private func article(_ noun: String) -> String {
    (noun.first.map { "aeiou".contains($0) } ?? false ? "an " : "a ") + noun
  }
}

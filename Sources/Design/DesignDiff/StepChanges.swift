import DesignRules
import GraphFile
import Primitives
import ProgressGraph

/// What became of the steps of a handler that both versions have.
extension DesignDiff {
  func stepChanges(of handler: HandlerID, to same: HandlerID) -> [DesignChange] {
    let pairing = Pairing(oldIndex.steps(of: handler), newIndex.steps(of: same)) { step, isNew in
      likeness(of: step, in: isNew ? newIndex : oldIndex)
    }
    let name = new[new[same].node].name
    var changes = pairing.pairs.flatMap { pair in
      settings(of: pair.old, pair.new)
        .completed(from: old.settings(of: pair.old), to: new.settings(of: pair.new), at: " at `\(new[pair.new].label)`")
        .changes(of: name) { .step(pair.new, key: $0) }
    }
    // Ten steps for one event are one change.
    var told: Set<String> = []
    changes += pairing.pairs.compactMap { pair in
      eventRemark(on: pair.old, pair.new).flatMap { remark in
        told.insert(remark.change).inserted ? DesignChange(name, remark, at: .step(pair.new, key: "when")) : nil
      }
    }
    changes += earlyReply(pairing.pairs, name)
    changes += changedPlaces(pairing.pairs, name)
    changes += movesBetweenBlocks(pairing.pairs, name) + replyChanges(of: handler, to: same)
    changes += pairing.gone.compactMap { step in
      farewell(to: step, from: same).map { DesignChange(name, $0, at: .step(step), inOld: true) }
    }
    changes += pairing.added.compactMap { step in
      welcome(to: step, from: handler).map { DesignChange(name, $0, at: .step(step)) }
    }
    return changes
  }

  private func likeness(of step: StepID, in index: GraphIndex) -> [[String?]] {
    let graph = index.graph
    let phrase = graph.phrase(of: step)
    let target = graph.settings(of: step).first { $0.key == "to" }?.value
    // A block has no name, so it is known by its first step.
    let opening = graph[step].verb.isBlock ? graph.inlineBlocks(of: step)[0].steps.first.map(graph.phrase) : nil
    let said = [phrase, graph[step].verb.event.map { graph[$0] } ?? target ?? opening]
    // A wait that has gained or lost an answer is still the same wait.
    let signals = graph[step].verb.awaitedSignals
    let partly: [[String?]] = [signals.first, signals.last].map { [$0.map { "wait: \(graph[$0])" } ?? phrase] }
    let heard = said + [index[step].event.map { graph[$0] }]
    let placed = heard + graph.conditions(of: step)
    let detail = graph[step].verb.key.map { graph[$0] } ?? graph.outcomeName(of: step)
    return [placed + [detail], placed, heard + [graph.outcomeName(of: step)], heard, said, [phrase]] + partly
  }

  // MARK: Around the step

  private func settings(of one: StepID, _ other: StepID) -> Settings {
    let label = new[other].label
    let steersWork = new[other].readsRow || new[other].verb.waitsForOutside || newIndex.isTestedReply(other)
    return [
      "when": nil, "event": nil, "key": keyRemark(on: one, other),
      "by": itemRemark(old[one].itemField.map { old[$0] }, new[other].itemField.map { new[$0] }, label),
      "undo": undoRemark(old[one].undo, new[other].undo, label),
      "cancels": cancelsRemark(old[one].cancels.map { old[$0] }, new[other].cancels.map { new[$0] }, label),
      nil: hasConsequence(other) || steersWork ? surroundings(of: one, other) : nil,
      "recorded": .flip(
        from: old[one].isRecorded, to: new[other].isRecorded,
        on: .safe("records `\(label)` in its journal", because: "a replay skips it", by: "HW510"),
        off: .risky("no longer journals `\(label)`", because: "every replay repeats it", by: "HW510")),
      "recorded": new.activity(around: other) == nil
        ? nil
        : .flip(
          from: old[one].isTask, to: new[other].isTask,
          on: .safe("records `\(label)` in its block", because: "later attempts skip it"),
          off: .risky("no longer records `\(label)` in its block", because: "each attempt repeats it")),
    ] + modifiers(of: one, other) + rowSettings(of: one, other)
  }

  private func itemRemark(_ before: String?, _ after: String?, _ label: String) -> Remark? {
    switch (before, after) {
    case (nil, nil): nil
    case (nil, let field?):
      .safe(
        "counts the work of `\(label)` by `\(field)`", because: "the check is stricter: each value owes its effects")
    case (let field?, nil):
      .risky(
        "no longer counts the work of `\(label)` by `\(field)`",
        because: "the check is weaker: work that a shared key skips is not missed", by: "HW214")
    case (let one?, let other?):
      one == other
        ? nil
        : .risky(
          "counts the work of `\(label)` by `\(other)` instead of `\(one)`",
          because: "`\(one)` no longer tells its items or turns apart", by: "HW214")
    }
  }

  private func undoRemark(_ before: StepID?, _ after: StepID?, _ label: String) -> Remark? {
    switch (before.map { old.phrase(of: $0) }, after.map { new.phrase(of: $0) }) {
    case (nil, nil): nil
    case (nil, _?): .safe("undoes `\(label)` on failure", because: "nothing is left half done", by: "HW403")
    case (_?, nil): .risky("no longer undoes `\(label)`", because: "it remains after a later failure", by: "HW403")
    case (let one?, let other?):
      one == other
        ? nil : .risky("undoes `\(label)` with `\(other)`", because: "the undo was `\(one)`", by: "HW403")
    }
  }

  private func cancelsRemark(_ before: String?, _ after: String?, _ label: String) -> Remark? {
    guard before != after else { return nil }
    if let before {
      return .risky(
        "no longer refuses `\(before)` after `\(label)`", because: "a late request can take effect after its undo",
        by: "HW403")
    }
    return after.map {
      .safe("refuses `\($0)` after `\(label)`", because: "a late request stays undone", by: "HW403")
    }
  }

  private func surroundings(of one: StepID, _ other: StepID) -> Remark? {
    let action = new.predicate(of: other)
    let (before, after) = (old.conditions(of: one), new.conditions(of: other))
    if before != after {
      return .risky(
        "\(action) under a different condition", because: "different runs reach that step"
      )
    }
    return .flip(
      from: oldIndex[one].transaction != nil, to: newIndex[other].transaction != nil,
      on: .safe("\(action) in a `tx`", because: "it commits atomically with the rest", by: "HW201"),
      off: .risky("\(action) outside the `tx`", because: "a crash can separate them", by: "HW201"))
  }

  /// True for what somebody else can notice.
  private func hasConsequence(_ step: StepID) -> Bool {
    new[step].verb.hasSideEffect || new[step].verb.endsHandler
  }

  /// A reply that has overtaken the work. Durable nodes answer when they have stored the trigger.
  private func earlyReply(_ pairs: [(old: StepID, new: StepID)], _ name: String) -> [DesignChange] {
    let moved = pairs.filter {
      hasConsequence($0.new) && !oldIndex[$0.old].isAfterReply && newIndex[$0.new].isAfterReply
    }
    guard let first = moved.first, new[new[new[first.new].handler].node].work != .durable else { return [] }
    return [
      DesignChange(
        name,
        .risky(
          "replies before it performs \(listed(moved.map { "`\(new[$0.new].label)`" }))",
          because: "a crash in between loses work that the caller believes is done", by: "HW109"), at: .step(first.new))
    ]
  }

  /// Neighbours that came in the other order. A row of steps that say the same has none, and neither have branches.
  private func changedPlaces(_ pairs: [(old: StepID, new: StepID)], _ name: String) -> [DesignChange] {
    let acting = pairs.filter { pair in
      if case .wait = new[pair.new].verb { return true }
      return hasConsequence(pair.new) || new[pair.new].readsRow
    }.sorted { $0.new < $1.new }
    // The body of a `do` continues the list around it.
    let lists = acting.grouped { pair in
      new.nesting(of: pair.new).compactMap(newIndex.block(around:)).first { $0.kind != .body }?.steps.first
    }
    return lists.flatMap { zip($0, $0.dropFirst()) }.compactMap { one, next in
      guard next.old < one.old, new.phrase(of: one.new) != new.phrase(of: next.new) else { return nil }
      return DesignChange(name, swapRemark(first: one.new, second: next.new), at: .step(next.new))
    }
  }

  private func swapRemark(first: StepID, second: StepID) -> Remark {
    if new[second].verb.awaitedSignals.isEmpty {
      return .risky(
        "\(new.predicate(of: second)) after `\(new[first].label)` now",
        because: "a failure in between leaves different effects")
    }
    return .risky(
      "\(new.predicate(of: first)) before `\(new[second].label)` now",
      because: "`\(new[first].label)` no longer waits for the answer")
  }

  // MARK: Keys

  /// Effects, writes and calls are recognised by their key when they come again; messages keep their order by it.
  private func keyRemark(on one: StepID, _ other: StepID) -> Remark? {
    let keys = (old[one].verb.key, new[other].verb.key)
    let names = (keys.0.map { old[$0] }, keys.1.map { new[$0] })
    guard names.0 != names.1 else { return nil }
    let change =
      "has \(names.1.map { "the key \($0)" } ?? "no key") at `\(new[other].label)` instead of \(names.0 ?? "none")"
    let (had, has) = (keys.0.map { !old.isFresh($0) } ?? false, keys.1.map { !new.isFresh($0) } ?? false)
    // One key that is new each time is as good as another: HW203 tells.
    guard had || has else { return nil }
    switch new[other].verb.category {
    case .call:
      if had, has { return .risky(change, because: "a request in flight is retried with a different key") }
      let target = new[other].verb.callee.map { new[new[$0].node].name } ?? new[other].label
      return has
        ? .safe(change, because: "`\(target)` can deduplicate a retry", by: "HW202")
        : .risky(change, because: "`\(target)` treats a retry as a new request", by: "HW202")
    case .effect:
      if !had { return .safe(change, because: "a repeat is deduplicated", by: "HW202") }
      if has {
        return .risky(
          change, because: "a different field identifies duplicates, so more or fewer are skipped",
          by: "HW209")
      }
      // An idempotent node still knows its trigger.
      return new[new[new[other].handler].node].work == .idempotent
        ? .risky(change, because: "a second trigger with the same `\(names.0 ?? "")` repeats it")
        : .risky(change, because: "a repeat is not deduplicated", by: "HW202")
    case .message: return new[other].verb.output.flatMap { orderRemark(change, had, names.0, channel: $0) }
    case .signal: return .risky(change, because: "it wakes another run, or none")
    case .query, .wait, .checkpoint, .reply, .exit, .group: return nil
    }
  }

  private func orderRemark(_ change: String, _ had: Bool, _ key: String?, channel: ChannelID) -> Remark? {
    // A step without a key of its own follows its channel, whose change is told.
    if let before = oldIndex.channel(named: new[channel].name), old[before].key.map({ old[$0] }) == key,
      old[before].key.map({ old[$0] }) != new[channel].key.map({ new[$0] })
    {
      return nil
    }
    if new[channel].kind == .queue, !new[channel].isFifo {
      return .safe(change, because: "a queue without `fifo` does not order by key")
    }
    if !had { return .safe(change, because: "records of one key keep their order now", by: "HW501") }
    return .risky(change, because: "records of one `\(key ?? "key")` can overtake each other", by: "HW501")
  }
}

import MachineContract
import Primitives
import ProgressGraph

/// A second judge, written from Tests/Engine/CheckingTests/README.md and Tests/Engine/OutcomeTests/README.md. It shares
/// no code with `Properties`.
///
/// This file judges the expectations about effects from the outcome table alone.
struct ReferenceJudge {
  typealias Key = OutcomeTable.Key

  enum Excuse: CaseIterable {
    case callerTold, parked, waiting, gaveUp, expired, compensated, superseded, notOnPath, ignored, tolerated
  }

  /// An expectation holds if each of its violations has an excuse.
  struct Violation {
    var reason: String
    var excuse: Excuse?
  }

  /// As `RunTrace.tables`.
  let tables: [OutcomeTable]
  /// Those that were injected.
  let faults: [Fault]
  /// The fields that have one value for all triggers.
  let sharedFields: [NameID]
  /// The table at the first rest, if `table` includes the recovery.
  var first: OutcomeTable?
  /// The product's anomalies, by trigger. The manual defines half-done work by `PARTIAL` and `SAGA`.
  var codes: [UInt64: [AnomalyCode]] = [:]
  /// Which of the items it judges.
  var position = 0
  var table: OutcomeTable { tables[position] }
  var isRecovered: Bool { first != nil }
  var design: GraphIndex { table.design }
  var graph: Graph { design.graph }
  var roots: [UInt64] { table.entries.map(\.root) }

  /// By the name that reports give an expectation.
  func violationsOfEffects() -> [String: [Violation]] {
    let expected = graph.expectations
    var all: [String: [Violation]] = [:]
    func counted(_ name: NameID) -> String {
      graph[name] + (expected.value(of: name).flatMap { $0.isInName ? " by \(graph[$0.field])" : nil } ?? "")
    }
    for name in expected.once { all["once \(counted(name))"] = repeats(name) + missing(name, isOnce: true) }
    for name in expected.atMostOnce { all["at_most_once \(counted(name))"] = repeats(name) }
    for name in expected.eventually { all["eventually \(graph[name])"] = missing(name, isOnce: false) }
    for group in expected.allOrNone { all["all_or_none \(title(group))"] = roots.compactMap { halfDone(group, $0) } }
    for group in expected.exclusive { all["exclusive \(title(group))"] = roots.compactMap { diverged(group, $0) } }
    for name in graph.steps.compactMap(\.rowName) { all["fresh_write \(graph[name])"] = overwrites(name) }
    return all
  }

  // MARK: Counts

  func repeats(_ name: NameID) -> [Violation] {
    let field = step(of: name).flatMap(countingField)
    let applied = table.allEffects.filter { $0.name == name }
    return applied.indices.compactMap { index in
      let effect = applied[index]
      let isRepeat = applied[..<index].contains { earlier in
        guard let field else { return earlier.unit.root == effect.unit.root && earlier.strand == effect.strand }
        if earlier.unit.root == effect.unit.root { return countedValue(of: earlier) == countedValue(of: effect) }
        return sharedFields.contains(field) && remains(name, earlier.unit.root) && remains(name, effect.unit.root)
      }
      return isRepeat ? Violation(reason: "repeated", excuse: tolerance([.dup], name, effect.unit.handler)) : nil
    }
  }

  private func overwrites(_ name: NameID) -> [Violation] {
    table.staleWrites.filter { graph[$0.step].rowName == name }
      .map { Violation(reason: "overwritten", excuse: tolerance([.stale], name, $0.unit.handler)) }
  }

  func missing(_ name: NameID, isOnce: Bool) -> [Violation] {
    guard let step = step(of: name) else { return [] }
    return roots.flatMap { root -> [Violation] in
      if happened(name, root) { return remains(name, root) ? [] : [Violation(reason: "undone", excuse: .compensated)] }
      guard isOwed(step, root), !isDoneBySibling(step, root) else { return [] }
      let all = graph.stepIDs.filter { graph[$0].verb.ownEffect == name && isOwed($0, root) }
        .flatMap { gaps(ofEffect: $0, root) }
      let isDoneInAnotherTurn = loop(above: step) != nil && parts.contains { $0.happened(name, root) }
      if isDoneInAnotherTurn, all.allSatisfy({ $0.state == .skipped }) { return [] }
      let isSkippedForRow = lineage(step).filter(isGuarded).contains { guarded in
        all.contains { $0.state == .skipped && $0.holder.handler == graph[guarded].handler }
      }
      let hasExpired = roots.flatMap { gaps(before: step, $0) }.contains { longFaultExcuse($0) == .expired }
      let isDone = roots.contains { happened(name, $0) }
      if isShared(step) && isDone
        || isSkippedForRow && all.allSatisfy({ $0.state == .skipped }) && (isDone && isAgreedOn(step) || hasExpired)
      {
        return [Violation(reason: "done by another trigger", excuse: .superseded)]
      }
      if all.contains(where: { $0.state == .superseded }) {
        return [Violation(reason: "outdated", excuse: .superseded)]
      }
      let counting =
        all.first { $0.state == .parked }.map { [$0] }
        ?? (all.allSatisfy { $0.state == .skipped } ? all : all.filter { $0.state != .skipped })
      let later = (isSkippedForRow ? roots.compactMap(pendingWork).first : nil) ?? timer(root)
      return counting.map { gap in
        let hasEffect = remaining(root).contains { $0.unit.handler == gap.holder.handler }
        let codes: [AnomalyCode] = isStuck(gap) ? [.stuck] : hasEffect ? [.lost, .partial] : [.lost]
        let owner = [.handled, .ignored].contains(gap.state) ? graph[graph[graph[step].handler].node].name : nil
        return Violation(
          reason: "\(gap.state) in \(node(gap.holder).name)",
          excuse: excuse(gap, isOnce: isOnce) ?? tolerance(codes, name, nil) ?? tolerance(codes, at: gap, before: step)
            ?? owner.flatMap { tolerance([.lost], design.name(spelled: $0), nil) } ?? later)
      }
    }
  }

  func excuse(_ gap: Gap, isOnce: Bool) -> Excuse? {
    let root = gap.holder.root
    let isImplied = graph.expectations.impliesEventually
    let isUndone = graph.expectations.compensatedBy.contains { pair in
      let path = step(of: pair.undoneBy).map(lineage) ?? []
      return happened(pair.effect, root) && !remains(pair.effect, root)
        && path.contains { graph[$0].handler == gap.holder.handler && design[$0].role == .fallback }
    }
    let excuse: Excuse? =
      switch gap.state {
      case .superseded: .superseded
      case .parked: isRecovered ? nil : .parked
      case .forwarded: .gaveUp
      case .expired: .expired
      case .compensated: .compensated
      case .stuck: longFaultExcuse(gap)
      case .told: isOnce || isLong(root) ? .callerTold : nil
      case .gaveUp: isOnce || isLong(root) ? .gaveUp : nil
      case .unanswered: isOnce || isOutside(gap.holder) || remaining(root).isEmpty ? .callerTold : nil
      case .handled: isOnce || isLong(root) && (isImplied || isUndone) ? .notOnPath : nil
      case .ignored: isOnce && graph.expectations.impliesOnce ? .ignored : nil
      case .skipped: isOnce || isImplied ? .notOnPath : nil
      case .lost: nil
      }
    // Stuck work may yet happen, whatever its caller was told.
    return excuse ?? (isOnce && gap.state != .stuck && failedCleanly(root) ? .callerTold : nil)
  }

  // MARK: Groups

  func halfDone(_ group: [NameID], _ root: UInt64) -> Violation? {
    let steps = group.compactMap(step)
    let codes: [AnomalyCode] = Set(steps.map { graph[$0].handler }).count == 1 ? [.saga, .partial] : [.saga]
    func result(of step: StepID) -> OutcomeTable.StepResult? {
      table[Key(root: root, handler: graph[step].handler)].results[step]
    }
    func remaining(_ root: UInt64) -> [AppliedEffect] { self.remaining(root) + effects(standingInFor: steps, root) }
    func isOwn(_ step: StepID) -> Bool { remaining(root).contains { $0.step == step } }
    let members = steps.filter { step in
      // The `else` of a random design always stops.
      let isServed = steps.allSatisfy { $0 == step || graph[$0].verb.key == graph[step].row?.field }
      return (isOwn(step) || result(of: step) != .outdated && !(result(of: step) == .refused && isServed))
        && tolerance(codes, graph[step].verb.ownEffect, nil) == nil
    }
    guard table.allEffects.contains(where: { steps.contains($0.step) && $0.unit.root == root }) else { return nil }
    let done = (steps.allSatisfy(isAgreedOn) ? roots : [root]).flatMap(remaining).filter { members.contains($0.step) }
    let lacking = members.filter { step in
      if result(of: step) == .refused { return !isOwn(step) }
      return !done.contains { $0.step == step }
    }
    guard let last = done.last, !lacking.isEmpty else { return nil }
    return Violation(
      reason: "lacks \(lacking.map { graph[$0].label })",
      excuse: groupExcuse(lacking: lacking, done: done, root)
        ?? [done.map(\.step), lacking].compactMap { tolerance(codes, nil, last.unit.handler, leadingTo: $0) }.first
        ?? tolerance(codes, ofLacking: lacking, root))
  }

  func groupExcuse(lacking: [StepID], done: [AppliedEffect], _ root: UInt64) -> Excuse? {
    let expired = openGaps(root).filter { longFaultExcuse($0) == .expired }
    let repairs = lacking + done.compactMap { compensation(of: $0.name).flatMap(step) }
    if repairs.contains(where: { step in expired.contains { leads($0.holder, to: step) } }) { return .expired }
    return isLong(root) ? pendingWork(root) ?? timer(root) : nil
  }

  private func diverged(_ group: [NameID], _ root: UInt64) -> Violation? {
    let hasChanged = works(of: root).flatMap { table[$0].changedChoices }.contains { step in
      Set(graph.blocks(of: step).map(\.name)).isSuperset(of: group.map { graph[$0] })
    }
    guard hasChanged || !graph.expectations.impliesExclusive else { return nil }
    let effects = remaining(root).filter { tolerance([.diverge], $0.name, nil) == nil }
    let present = group.compactMap { name in
      effects.last { $0.name == name || branches(of: $0.step).contains(graph[name]) }
    }
    guard present.count > 1, let first = effects.first(where: present.contains) else { return nil }
    let second = effects.first { present.contains($0) && $0 != first } ?? first
    let rests = present.count > 2 ? present.map { kept in present.filter { $0 != kept }.map(\.step) } : [[]]
    return Violation(
      reason: "has \(present.map { graph[$0.name] })",
      excuse: rests.compactMap { tolerance([.diverge], nil, second.unit.handler, leadingTo: $0) }.first)
  }

  /// The branches and arms that a step is in, or that called it.
  private func branches(of step: StepID) -> [String] {
    let callers = sequence(first: step) { design.callers(of: graph[$0].handler).first }
    return callers.flatMap(graph.blocks(around:)).filter { block in
      let owner = graph[block.owner]
      return block.kind == .alternative ? owner.row == nil : owner.verb.awaitedSignals.count > 1
    }.map(\.name)
  }

  // MARK: Facts

  /// Looks for an entry that names nothing, the effect, the handler's node or a channel that leads to the handler.
  ///
  /// - Parameter steps: the node or channel has to lead to each of them too.
  func tolerance(_ codes: [AnomalyCode], _ effect: NameID?, _ handler: HandlerID?, leadingTo steps: [StepID] = [])
    -> Excuse?
  {
    var names = effect.map { [graph[$0]] } ?? []
    if let handler {
      func channels(above step: StepID) -> [String] {
        lineage(step).flatMap { graph[graph[$0].handler].channels }.map { graph[$0].name }
      }
      let node = graph[handler].node
      if steps.allSatisfy({ lineage($0).contains { graph[graph[$0].handler].node == node } }) {
        names.append(graph[node].name)
      }
      if steps.allSatisfy({ lineage($0).contains { graph[$0].handler == handler } }) {
        names.append(graph.title(of: handler))
      }
      if codes == [.dup], graph[node].kind == .external {
        let callers = design.callers(of: handler).map { graph[$0].handler }
        names += callers.flatMap { [graph[graph[$0].node].name, graph.title(of: $0)] }
      }
      names += channels(above: graph[handler].steps[0]).filter { name in
        steps.allSatisfy { channels(above: $0).contains(name) }
      }
    }
    let entries = graph.expectations.tolerate.filter { $0.anomaly.map(codes.contains) == true }
    return entries.contains { $0.subject.map { names.contains(graph[$0]) } ?? true } ? .tolerated : nil
  }

  func title(_ group: [NameID]) -> String { group.map { graph[$0] }.joined(separator: ", ") }

  func step(of name: NameID) -> StepID? { graph.stepIDs.first { graph[$0].verb.ownEffect == name } }

  func happened(_ name: NameID, _ root: UInt64) -> Bool {
    table.effects.contains { $0.name == name && $0.unit.root == root }
  }

  func remaining(_ root: UInt64) -> [AppliedEffect] {
    table.effects.filter { effect in
      effect.unit.root == root && !isUndone(effect)
        && lineage(effect.step).allSatisfy { !graph.isCompensation($0) }
    }
  }

  func remains(_ name: NameID, _ root: UInt64) -> Bool {
    table.effects.contains { $0.unit.root == root && $0.name == name && !isUndone($0) }
  }

  /// An undo that comes before its effect undoes nothing, and one undo does not serve for two keys.
  func isUndone(_ effect: AppliedEffect) -> Bool {
    guard let undo = compensation(of: effect.name) else { return false }
    let own = table.effects.filter { $0.unit.root == effect.unit.root }
    let later = own.reversed().prefix { $0.name != effect.name || $0.key != effect.key }
    let undoneKeys = Set(later.filter { $0.name == undo }.map(\.key))
    return undoneKeys.contains(effect.key)
      || undoneKeys.count >= Set(own.filter { $0.name == effect.name }.map(\.key)).count
  }

  func compensation(of name: NameID) -> NameID? {
    graph.expectations.compensatedBy.first { $0.effect == name }?.undoneBy
      ?? step(of: name).flatMap { graph[$0].undo }.flatMap { undo in
        // The effect of an undo that calls or sends is the last step of its receiver.
        graph[design.receivers(of: undo).first.flatMap { graph[$0].steps.last } ?? undo].verb.ownEffect
      }
  }

  /// Steps that handle a failure are owed once they have begun, or if the file lists them under `eventually`.
  func isOwed(_ step: StepID, _ root: UInt64) -> Bool {
    let listed = graph.expectations.impliesEventually ? [] : graph.expectations.eventually
    if isForbidden(step) || isInUndecidedTurn(step, root) || awaitsDeadLetter(step, root) { return false }
    let handling = lineage(step).filter { design[$0].role == .fallback || $0 == step && design[$0].role != .forward }
    return listed.contains { $0 == graph[step].verb.ownEffect }
      || handling.allSatisfy { table[Key(root: root, handler: graph[$0].handler)].begun.contains($0) }
  }

  func isForbidden(_ step: StepID) -> Bool {
    graph.expectations.forbidden.contains { $0 == graph[step].verb.ownEffect }
  }

  /// True if a row that the triggers share decides whether the step runs.
  private func isGuarded(_ step: StepID) -> Bool {
    let guards = design.steps(of: graph[step].handler).filter { design.steps(guardedBy: $0).contains(step) }
    return guards.compactMap { graph[$0].row?.field }.contains(where: sharedFields.contains)
  }

  /// True if the effect of one trigger counts for all.
  func isShared(_ step: StepID) -> Bool { countingField(of: step).map(sharedFields.contains) == true }

  /// True if the key of the step is a shared field whose row guards an effect, and no other field counts the step.
  func hasKeyOfGuard(_ step: StepID) -> Bool {
    countingField(of: step) == nil && sharedFields.contains { $0 == graph[step].verb.identity }
      && graph.stepIDs.contains { graph[$0].verb.ownEffect != nil && isGuarded($0) }
  }

  /// True if the triggers agree in the field of this member of a group.
  func isAgreedOn(_ step: StepID) -> Bool {
    let value = graph[step].verb.ownEffect.flatMap(graph.expectations.value)
    let field = value.flatMap { $0.source <= .claim ? $0.field : nil } ?? graph[step].row?.field ?? value?.field
    return field.map(sharedFields.contains) == true
  }

  private func failedCleanly(_ root: UInt64) -> Bool {
    parts.allSatisfy { $0.remaining(root).isEmpty }
      && works(of: root).contains { isOutside($0) && table[$0].results.values.contains(.callFailed) }
  }
}

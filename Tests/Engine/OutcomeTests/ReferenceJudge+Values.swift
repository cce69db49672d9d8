import MachineContract
import Primitives
import ProgressGraph

/// For which value an effect is owed (Tests/Engine/OutcomeTests/README.md#the-value-of-an-effect).
extension ReferenceJudge {
  /// A value of a field. The root is nil if the requests share it.
  struct Value: Equatable {
    var root: UInt64?
    var item: [Int]

    func includes(_ other: Value) -> Bool { root == other.root && other.item.starts(with: item) }
  }

  /// The judge of each item and turn. Without `by`, that is this one.
  var parts: [ReferenceJudge] {
    tables.indices.map { position in
      var part = self
      part.position = position
      return part
    }
  }

  /// Nil if the effect is counted by its trigger.
  func countingField(of step: StepID) -> NameID? {
    statedField(of: step) ?? design.itemOwners(above: step).last.flatMap { graph[$0].itemField }
      ?? graph[step].verb.ownEffect.flatMap(graph.expectations.value).flatMap { $0.isOncePerValue ? $0.field : nil }
  }

  func statedField(of step: StepID) -> NameID? {
    graph.expectations.oncePerValue.first { $0.effect == graph[step].verb.ownEffect && $0.isStated }?.field
  }

  func value(of field: NameID?, at step: StepID, _ root: UInt64, _ item: [Int]) -> Value {
    if let level = design.itemOwners(above: step).firstIndex(where: { graph[$0].itemField == field }) {
      return Value(root: root, item: Array(item.prefix(level + 1)))
    }
    return Value(root: field.map(sharedFields.contains) == true ? nil : root, item: [])
  }

  func countedValue(of effect: AppliedEffect) -> Value {
    value(of: countingField(of: effect.step), at: effect.step, effect.unit.root, effect.unit.item)
  }

  /// True if another item of the request has the effect for the value that this one owes.
  func isDoneBySibling(_ step: StepID, _ root: UInt64) -> Bool {
    guard !table.item.isEmpty else { return false }
    let owed = value(of: countingField(of: step), at: step, root, table.item)
    return table.allEffects.contains { $0.step == step && $0.unit.root == root && countedValue(of: $0) == owed }
  }

  /// The effects of other items that count for this one in a group. Only a group within a loop tells turns apart.
  func effects(standingInFor group: [StepID], _ root: UInt64) -> [AppliedEffect] {
    guard !table.item.isEmpty else { return [] }
    let isWithinLoop = group.allSatisfy { loop(above: $0) != nil && graph.itemField(countingField(of: $0)) != nil }
    if isWithinLoop, group.allSatisfy({ isInUndecidedTurn($0, root) || isOffPath($0, root) }) { return [] }
    return table.allEffects.filter { effect in
      guard effect.unit.root == root, group.contains(effect.step) else { return false }
      if parts.contains(where: { $0.table.effects.contains(effect) && $0.isUndone(effect) }) { return false }
      if isDoneBySibling(effect.step, root) { return true }
      guard !isWithinLoop, let loop = loop(above: effect.step) else { return false }
      let isInItemOfTurn = design.itemOwners(above: effect.step).last != loop
      return !isInItemOfTurn || isInUndecidedTurn(effect.step, root) || isOffPath(effect.step, root)
    }
  }

  func loop(above step: StepID) -> StepID? {
    design.itemOwners(above: step).first { if case .choose = graph[$0].verb { true } else { false } }
  }

  /// A turn owes nothing before it is decided. The first stands for the trigger as a whole.
  func isInUndecidedTurn(_ step: StepID, _ root: UInt64) -> Bool {
    guard let loop = loop(above: step), table.item[0] > 1 else { return false }
    return !table[Key(root: root, handler: graph[loop].handler)].choices.values.contains { $0[loop] != nil }
  }

  /// True if the key of a step in an item is one that its siblings have too.
  func hasCoarseKey(_ step: StepID) -> Bool {
    guard let key = graph[step].verb.key, let owner = design.itemOwners(above: step).last else { return false }
    return key != graph[owner].itemField
  }

  private func isRequired(_ step: StepID) -> Bool {
    (graph.expectations.once + graph.expectations.eventually).contains { $0 == graph[step].verb.ownEffect }
  }

  /// True if a row skipped the way to the effect, and was last written for another value of the effect's field.
  func isTakenForAnother(_ effect: StepID, _ root: UInt64) -> Bool {
    let expected = graph.expectations
    let isOptional = expected.optional.contains {
      $0 == graph[effect].verb.ownEffect && !expected.eventually.contains($0)
    }
    let field = countingField(of: effect)
    guard !isOptional, field != nil || isRequired(effect) && !isAgreedOn(effect) else { return false }
    let name = graph[effect].verb.ownEffect
    let alternatives = expected.exclusive.filter { $0.contains { $0 == name } }.joined().filter { $0 != name }
    if alternatives.contains(where: { happened($0, root) }) { return false }
    let owed = value(of: field, at: effect, root, table.item)
    return lineage(effect).contains { step in
      table[Key(root: root, handler: graph[step].handler)].writesBeforeGuards.contains { test, count in
        let isGuarded = graph[test].writesRow ? step > test : design.steps(guardedBy: test).contains(step)
        guard let row = graph[test].row?.field, row != field, isGuarded else { return false }
        // The items of two requests are different work only by a start key.
        let isBeforeItems = graph.itemField(field) != nil && design.itemOwners(above: test).isEmpty
        if isBeforeItems, [nil, row].contains(graph.itemField(field)?.startKey) { return false }
        let own = value(of: row, at: test, root, table.item)
        let last = table.allWrites.prefix(count).last {
          graph[$0.step].rowName == graph[test].rowName && value(of: row, at: test, $0.unit.root, $0.unit.item) == own
        }
        guard let writer = last?.unit else { return false }
        let written = value(of: field, at: effect, writer.root, writer.item)
        let hasEffect = table.allEffects.contains { $0.step == effect && written.includes(countedValue(of: $0)) }
        return !written.includes(owed) && (hasEffect || statedField(of: effect) != nil)
      }
    }
  }
}

import MachineContract
import Primitives
import ProgressGraph

/// One item or turn of a request, for which a group or an implication is judged by itself.
struct JudgedItem: Hashable {
  /// The whole request.
  static let all = JudgedItem(field: nil, path: .none)

  let field: NameID?
  let path: ItemPath
}

/// An effect, with the value that it is counted for.
struct CountedEffect: Hashable {
  let name: NameID
  let value: Lineage
}

/// The items and turns of a run, and its work as each of them saw it.
extension Evidence {
  /// The items of this work that owe the step. An item that has not come to an inner `each` stands for all in it.
  func items(owing step: StepID, in work: Int) -> [ItemPath] {
    catalogue.values.itemSteps[step.index].reduce([ledger.works[work].unit.items.positions]) { outer, owner in
      outer.flatMap { item in
        let inner = items(of: owner, inside: item, in: work)
        return inner.isEmpty ? [item] : inner
      }
    }
  }

  /// The items of an `each`, or the turns of a loop, that the work has entered.
  func items(of step: StepID, inside outer: ItemPath, in work: Int) -> [ItemPath] {
    guard let field = graph.itemField(graph[step].itemField), let count = graph[step].verb.iterations else { return [] }
    func entry(_ items: ItemPath) -> ValueLedger.Entry { ledger.values[.init(work: work, step: step, items: items)] }
    let all = (0..<count).lazy.map { field.item($0, in: outer) }
    if graph[step].verb.forks { return entry(outer).facts.contains(.began) ? Array(all) : [] }
    return Array(all.prefix { entry($0).option != nil })
  }

  /// What the item did at the step; for a step outside its `each` or loop, what the enclosing work did.
  func entry(at step: StepID, in work: Int, item: ItemPath?) -> ValueLedger.Entry {
    let own = catalogue.values.levels[step.index].flatMap { item?.prefix($0 + 1) }
    return ledger.values[.init(work: work, step: step, items: own ?? ledger.works[work].unit.items.positions)]
  }

  /// The record of the work without the steps and decisions of the item's siblings; for nil, all of it.
  func record(of position: Int, item: ItemPath?) -> WorkRecord {
    var work = ledger.works[position]
    guard let item, item != .none else { return work }
    func hasEntered(_ level: Int?) -> Bool { level.map { $0 < item.depth } ?? false }
    func isInside(_ step: StepID) -> Bool {
      catalogue.nestings[step.index].contains { hasEntered(catalogue.values.levels[$0.index]) }
    }
    func own(_ steps: [StepID], _ fact: ValueLedger.Facts) -> [StepID] {
      steps.filter { !isInside($0) || entry(at: $0, in: position, item: item).facts.contains(fact) }
    }
    work.unit.items = item
    work.begun = IdentifierSet(own(work.begun.elements, .began))
    work.ended = IdentifierSet(own(work.ended.elements, .ended))
    work.rare.recognised = own(work.rare.recognised, .recognised)
    work.rare.outdated = own(work.rare.outdated, .outdated)
    work.rare.forks.removeAll { !$0.items.agrees(with: item) }
    work.rare.decisions = catalogue.index.steps(of: work.unit.handler).flatMap { step -> [Decision] in
      let branches = catalogue.branchNames[step.index]
      guard !branches.isEmpty else { return [] }
      guard isInside(step) else { return ledger.works[position].rare.decisions.filter { $0.choose == step } }
      // A turn that the finished attempt did not come to has declined every branch.
      let declined = hasEntered(graph.itemField(graph[step].itemField)?.level) ? branches.count : nil
      let last = entry(at: step, in: position, item: item)
      let option = work.isFinished && last.facts.contains(.overtaken) ? declined : last.option ?? declined
      return option.map { [Decision(choose: step, option: $0, turns: [])] } ?? []
    }
    return work
  }

  /// The calls of a `record`, without those of its item's siblings.
  func calls(of work: WorkRecord) -> [Int] {
    work.calls.filter { ledger.calls[$0].items.agrees(with: work.unit.items.positions) }
  }

  // MARK: Effects

  /// True if the effect was applied for the value that this work has, or for an item inside it.
  func isApplied(_ name: NameID, for lineage: Lineage) -> Bool {
    countedEffects.contains(CountedEffect(name: name, value: catalogue.countedValue(of: name, for: lineage)))
  }

  func findCountedEffects() -> Set<CountedEffect> {
    var found: Set<CountedEffect> = []
    for effect in ledger.effects {
      for name in [effect.identity.name] + catalogue.names[effect.step.index] {
        let value = catalogue.countedValue(of: name, for: effect.identity.lineage)
        for depth in 0...value.items.depth {
          found.insert(CountedEffect(name: name, value: Lineage(root: value.root, items: value.items.prefix(depth))))
        }
      }
    }
    return found
  }

  // MARK: Groups

  /// The items for which terms with these fields are compared. A turn may end its loop without any effect, so turns
  /// count only if all terms are in the loop.
  func judgedItems(of fields: [NameID?], under roots: [UInt64]) -> [JudgedItem] {
    guard catalogue.values.hasItems else { return [.all] }
    let areAllInItems = fields.allSatisfy { graph.itemField($0) != nil }
    let items = roots.flatMap { enteredItems[$0] ?? [] }.filter { item in
      fields.contains(item.field) && (areAllInItems || graph.itemField(item.field).map(graph.isTurn) == false)
    }
    return items.isEmpty ? [.all] : items.withoutRepeats
  }

  /// By root. For lookup only.
  func findEnteredItems() -> [UInt64: [JudgedItem]] {
    var found: [UInt64: [JudgedItem]] = [:]
    for (position, work) in ledger.works.enumerated() {
      for step in catalogue.index.steps(of: work.unit.handler) where graph[step].itemField != nil {
        let paths = items(owing: step, in: position).flatMap { items(of: step, inside: $0, in: position) }
        found[work.unit.root, default: []] += paths.map { JudgedItem(field: graph[step].itemField, path: $0) }
      }
    }
    return found
  }

  /// False for an effect that is counted for a sibling of the item.
  func counts(_ effect: Int, for item: JudgedItem) -> Bool {
    guard item.path != .none else { return true }
    let identity = ledger.effects[effect].identity
    let own = catalogue.countedValue(of: identity.name, for: identity.lineage).items
    // An effect that items of several fields have counts only for its own.
    return catalogue.values.fields[identity.name] == nil
      ? own.agrees(with: item.path) : !graph.areSiblings(own, item.path)
  }

  /// What an anomaly of the item is reported for, as `Anomaly.key`.
  func key(of item: JudgedItem, under root: UInt64) -> UInt64 {
    item.field.map { catalogue.value(of: $0, for: Lineage(root: root, items: item.path)) } ?? root
  }

  /// The item for which the effect is counted.
  func item(of effect: EffectRecord) -> JudgedItem {
    guard effect.identity.items != .none else { return .all }
    let name = effect.identity.name
    return JudgedItem(
      field: catalogue.values.fields[name], path: catalogue.countedValue(of: name, for: effect.identity.lineage).items)
  }
}

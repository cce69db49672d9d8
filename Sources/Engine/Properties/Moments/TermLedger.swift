import MachineContract
import Primitives
import ProgressGraph

/// Follows the terms of implications through a run, and tests `always`
/// (Tests/Engine/OutcomeTests/README.md#at-every-moment).
///
/// It keeps one fact for each term and value, so a run that repeats itself does not make it grow.
struct TermLedger: Sendable {
  static let empty = Boxed(wrappedValue: TermLedger())

  /// In the order in which they were first changed.
  private(set) var all: [TermValues] = []
  private var positions = LookupTable<UInt64, Int>()
  /// True between a signal and the arm that it selects, which come in one action. A replay selects an arm too.
  private var isBranchingOnSignal = false

  private static func key(_ side: TermCatalogue.Side, root: UInt64) -> UInt64 {
    (side.isShared ? 0 : root).fingerprint ^ UInt64(side.implication)
  }

  func facts(of side: TermCatalogue.Side, under root: UInt64) -> [TermValues.Fact] {
    positions[Self.key(side, root: root)].map { all[$0][isCondition: side.isCondition] } ?? []
  }

  /// Takes in all but effects, of which only `WorkLedger` knows whether they are new.
  ///
  /// - Parameter position: of a unit in `WorkLedger.works`.
  mutating func observe(
    _ observation: WorkObservation, at event: EventStep, _ catalogue: EffectCatalogue, position: (WorkUnit) -> Int?
  ) {
    func change(_ unit: WorkUnit, _ step: StepID) -> TermChange {
      TermChange(root: unit.root, work: position(unit), step: step, at: event)
    }
    if case .began(let unit, let step) = observation {
      noteBeginning(of: step, in: unit, catalogue)
    } else if case .signalTaken(let unit, let step, _) = observation {
      isBranchingOnSignal = !catalogue.graph[step].verb.arms.isEmpty
      guard !isBranchingOnSignal, let signal = catalogue.graph[step].verb.awaitedSignals.first else { return }
      note(signal: signal, takenBy: unit, as: change(unit, step), catalogue)
    } else if case .control(let unit, let step, .branched(let arm?)) = observation, isBranchingOnSignal {
      isBranchingOnSignal = false
      note(signal: catalogue.graph[step].verb.arms[arm].name, takenBy: unit, as: change(unit, step), catalogue)
    } else if case .row(let write) = observation, write.outcome == .wrote,
      let row = catalogue.graph[write.step].row?.declared
    {
      note(RowState(raw: write.state), ofRow: row, in: write.unit.items, as: change(write.unit, write.step), catalogue)
    } else if case .rowUpdated(let update) = observation, update.age == .zero {
      let creation = TermChange(root: update.root, at: event)
      note(RowState(raw: update.state), ofRow: update.row, in: update.lineage.items, as: creation, catalogue)
    } else if case .rowUpdated(let update) = observation, update.isExpiry {
      if catalogue.graph.expiresByTimer(update.row) {
        reset(after: update, catalogue)
      } else {
        keepEarlierLife(after: update, catalogue)
      }
    }
  }

  /// - Parameter calls: the steps that called its work, at any distance.
  mutating func note(
    _ effect: AppliedEffect, below calls: [StepID], as change: TermChange, _ catalogue: EffectCatalogue
  ) {
    let graph = catalogue.graph
    let names = IdentifierSet([effect.name] + catalogue.names[effect.step.index])
    let isOfSharedValue = catalogue.values.agreed.contains(effect.name)
    func isUndone(_ fact: TermValues.Fact) -> Bool {
      (fact.value.root == change.root || isOfSharedValue && fact.isOfSharedValue)
        && fact.compensations.intersects(names)
        && !graph.areSiblings(fact.value.items, effect.unit.items)
    }
    update(by: change, catalogue) { side, facts in
      guard case .effect(let name) = side.term else { return nil }
      guard names.contains(name) else { return facts.contains(where: isUndone) ? facts.filter { !isUndone($0) } : nil }
      let items = side.field == nil ? effect.unit.items : graph.items(effect.unit.items, deciding: side.field)
      var fact = TermValues.Fact(value: Lineage(root: change.root, items: items), change: change)
      fact.isOfSharedValue = isOfSharedValue
      fact.compensations = catalogue.compensations(of: name, at: [effect.step] + calls)
      return facts.filter { $0.value != fact.value } + [fact]
    }
    guard isOfSharedValue, catalogue.canUndo else { return }
    let own = catalogue.terms.sides.compactMap { positions[Self.key($0, root: change.root)] }
    for other in all.indices
    where !own.contains(other) && (all[other].conditions + all[other].consequences).contains(where: isUndone) {
      all[other].conditions.removeAll(where: isUndone)
      all[other].consequences.removeAll(where: isUndone)
      test(other, after: change, catalogue)
    }
  }

  private mutating func note(
    signal: NameID, takenBy unit: WorkUnit, as change: TermChange, _ catalogue: EffectCatalogue
  ) {
    update(by: change, catalogue) { side, facts in
      guard side.term == .signal(signal) else { return nil }
      return facts.filter { $0.value != unit.lineage } + [TermValues.Fact(value: unit.lineage, change: change)]
    }
  }

  private mutating func note(
    _ state: RowState, ofRow row: Int, in items: ItemPath, as change: TermChange, _ catalogue: EffectCatalogue
  ) {
    update(by: change, catalogue) { side, facts in
      guard case .row(row, let states) = side.term else { return nil }
      let value = Lineage(root: change.root, items: catalogue.graph.items(items, deciding: side.field))
      let fact = TermValues.Fact(value: value, holds: states.contains(state), change: change)
      if facts.contains(where: { $0.isOfEarlierLife && $0.value.items == value.items }) { return nil }
      return facts.filter { $0.value.items != value.items } + [fact]
    }
  }

  /// An expiry is no moment, so it breaks nothing. What happens after it meets the row at `initial`.
  private mutating func reset(after update: RowUpdate, _ catalogue: EffectCatalogue) {
    let graph = catalogue.graph
    for side in catalogue.terms.sides where side.term.row == update.row {
      guard let fact = facts(of: side, under: update.root).firstIndex(where: { $0.value.items == update.items }) else {
        continue
      }
      let position = position(of: side, root: update.root)
      all[position][isCondition: side.isCondition][fact].holds = graph.holdsInitially(side.term)
      guard all[position].counterexample(in: graph) != nil else { continue }
      for (index, condition) in all[position].conditions.enumerated()
      where !graph.areSiblings(condition.value.items, update.items) {
        all[position].conditions[index].isSettled = true
      }
    }
  }

  /// The window of a job closes at no particular moment, so the row's last state goes on counting.
  private mutating func keepEarlierLife(after update: RowUpdate, _ catalogue: EffectCatalogue) {
    for side in catalogue.terms.sides where side.term.row == update.row {
      guard side.isCondition || catalogue.graph.expectations.implies[side.implication].isNegated,
        let fact = facts(of: side, under: update.root).firstIndex(where: { $0.holds && $0.value.items == update.items })
      else { continue }
      let position = position(of: side, root: update.root)
      all[position][isCondition: side.isCondition][fact].isOfEarlierLife = true
    }
  }

  private mutating func noteBeginning(of step: StepID, in unit: WorkUnit, _ catalogue: EffectCatalogue) {
    let graph = catalogue.graph
    guard case .each(let count, _, _) = graph[step].verb, let field = graph.itemField(graph[step].itemField) else {
      return
    }
    for side in catalogue.terms.sides where side.field == field.name {
      let position = position(of: side, root: unit.root)
      all[position].items = (all[position].items + (0..<count).map { field.item($0, in: unit.items) }).withoutRepeats
    }
  }

  private mutating func position(of side: TermCatalogue.Side, root: UInt64) -> Int {
    let position = positions.value(for: Self.key(side, root: root), default: all.count)
    if position == all.count { all.append(TermValues(implication: side.implication)) }
    return position
  }

  /// - Parameter changed: the new facts of a side; nil if the event does not concern it.
  private mutating func update(
    by change: TermChange, _ catalogue: EffectCatalogue,
    _ changed: (TermCatalogue.Side, [TermValues.Fact]) -> [TermValues.Fact]?
  ) {
    var touched: [Int] = []
    for side in catalogue.terms.sides {
      guard let facts = changed(side, facts(of: side, under: change.root)) else { continue }
      let position = position(of: side, root: change.root)
      all[position][isCondition: side.isCondition] = facts
      touched.append(position)
    }
    for position in touched { test(position, after: change, catalogue) }
  }

  private mutating func test(_ position: Int, after change: TermChange, _ catalogue: EffectCatalogue) {
    guard catalogue.graph.expectations.implies[all[position].implication].isAlways else { return }
    // Only the rest of the same commit can take a breach back.
    if let breach = all[position].breach, !catalogue.areOneMoment(breach.change, change) { return }
    all[position].breach = all[position].counterexample(in: catalogue.graph).map { (change, $0) }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    if !all.isEmpty { fingerprinter.feed(all.reduce(0 as UInt64) { $0 &+ $1.fingerprint }) }
  }
}

extension EffectCatalogue {
  /// One action of a machine can also end a step and go on to the next, so the same event is not enough.
  fileprivate func areOneMoment(_ first: TermChange, _ second: TermChange) -> Bool {
    guard first.at == second.at, let one = first.step, let other = second.step,
      graph[one].verb.awaitedSignals.isEmpty, graph[other].verb.awaitedSignals.isEmpty
    else { return false }
    let node = graph[graph[graph[one].handler].node]
    let areInTransaction = index[one].transaction != nil && index[other].transaction != nil
    return node.kind == .stream || first.work == second.work && (areInTransaction || node.work == .transactional)
  }
}

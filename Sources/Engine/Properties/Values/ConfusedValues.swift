import MachineContract
import Primitives
import ProgressGraph

/// LOST: a key or a row of another value made work skip an effect, which its own value now lacks.
func confusedValues(_ evidence: Evidence) -> [Anomaly] {
  guard evidence.catalogue.values.canConfuseValues else { return [] }
  let gaps = Gaps(evidence)
  return evidence.ledger.roots.flatMap { root in
    gaps[root.root].filter { $0.confusion != nil }.grouped(by: \.handler).compactMap { same -> Anomaly? in
      let gap = same[0]
      guard let reason = gap.confusion, let work = gap.work, let name = gap.effects.elements.first else { return nil }
      let subject: AnomalySubject = reason == .keyShared ? .effect(name) : .node(evidence.graph[gap.handler].node)
      var anomaly = Anomaly(.lost, about: subject, in: evidence.ledger.works[work].unit, step: gap.step)
      anomaly.handler = gap.handler
      if let field = evidence.graph.itemField(evidence.catalogue.values.fields[name]) {
        anomaly.key = evidence.catalogue.value(of: field.name, for: Lineage(root: root.root, items: gap.items))
      }
      return anomaly.because(reason)
    }
  }
}

/// Decides whether work was taken for that of another value (docs/judge.md#for-which-value-an-effect-is-owed).
extension Evidence {
  /// True if the key that a receiver recognised at this step does not tell the values of the effect apart.
  ///
  /// - Parameter isSharedOnPurpose: whether requests share that key by design. If not, `swallowedTriggers` reports it.
  func isKeyTooCoarse(at step: StepID, for name: NameID, _ lineage: Lineage, isSharedOnPurpose: Bool) -> Bool {
    let item = catalogue.countedValue(of: name, for: lineage).items
    guard item == .none else { return graph.items(item, deciding: graph[step].verb.identity) != item }
    guard let field = catalogue.values.fields[name], graph.itemField(field) == nil else { return false }
    return isSharedOnPurpose && catalogue.values.stated.contains(name) && !catalogue.shared.contains(field)
  }

  /// True if the work would have done the step, but for a row that was written for another value of the effect.
  func isRowTooCoarse(before step: StepID, for name: NameID, in work: Int, item: ItemPath) -> Bool {
    guard graph.expectations.once.contains(name) || graph.expectations.eventually.contains(name) else { return false }
    func misleads(_ test: StepID) -> Bool {
      guard meetsOtherValue(of: name, at: test, in: work, item: item) else { return false }
      let isStrict = catalogue.values.stated.contains(name) && graph[test].row != nil
      return isStrict || !recordsRefusal(at: test, in: record(of: work, item: item))
    }
    if ledger.works[work].rare.outdated.contains(step), misleads(step) { return true }
    return !isOffPath(step, in: work, item: item, unless: misleads) && isOffPath(step, in: work, item: item)
  }

  private func meetsOtherValue(of name: NameID, at test: StepID, in work: Int, item: ItemPath) -> Bool {
    guard let access = graph[test].row else {
      let calls = record(of: work, item: item).calls.filter { ledger.calls[$0].step == test }
      return calls.filter { ledger.calls[$0].outcome == .failed(.terminal) }.flatMap { ledger.calls[$0].callees }
        .contains { callee in
          let unit = ledger.works[callee].unit
          return callee > work
            && catalogue.index.steps(of: unit.handler).contains {
              meetsOtherValue(of: name, at: $0, in: callee, item: unit.items.positions)
            }
        }
    }
    guard let field = catalogue.values.fields[name], field != access.field,
      let writer = entry(at: test, in: work, item: item).writer
    else { return false }
    let own = Lineage(root: ledger.works[work].unit.root, items: item)
    let value = catalogue.countedValue(of: name, for: own)
    // A guard before the items is about the request as a whole.
    if let level = graph.itemField(field)?.level, value.items[level] == .none { return false }
    let isCounter = access.declared.map { graph.rows[$0].range != nil } ?? false
    guard !isCounter || catalogue.values.stated.contains(name) else { return false }
    let entries = ledger.root(writer.root).map(entryHandlers) ?? []
    let owesIt = writer.root == own.root || entries.contains { catalogue.reaches($0, name) }
    return owesIt && catalogue.countedValue(of: name, for: writer) != value
  }

  /// True if the branch that the work took at this test did more than stop.
  private func recordsRefusal(at test: StepID, in work: WorkRecord) -> Bool {
    work.begun.elements.contains { step in
      let acts = graph[step].verb.isEffectOrMessage || graph[step].verb.callee != nil
      return acts && catalogue.nestings[step.index].dropFirst().contains(test)
    }
  }
}

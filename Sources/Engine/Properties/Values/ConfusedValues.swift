import MachineContract
import Primitives
import ProgressGraph

/// LOST: a key or a row of another value made work skip an effect, which its own value now lacks.
func confusedValues(_ evidence: Evidence) -> [Anomaly] {
  guard evidence.catalogue.values.canConfuseValues || evidence.catalogue.hasControlEvents else { return [] }
  return evidence.ledger.roots.flatMap { root in
    evidence.gaps[root.root].filter { $0.confusion != nil }.grouped(by: \.handler).compactMap { same -> Anomaly? in
      let gap = same[0]
      guard let reason = gap.confusion, let work = gap.work, let name = gap.effects.elements.first else { return nil }
      let subject: AnomalySubject = reason == .keyShared ? .effect(name) : .node(evidence.graph[gap.handler].node)
      var anomaly = Anomaly(.lost, about: subject, in: evidence.ledger.works[work].unit, step: gap.step)
      anomaly.handler = gap.handler
      // The effect's own items may never have begun.
      let entered = evidence.catalogue.countedValue(of: name, for: Lineage(root: root.root, items: gap.items)).items
      if let field = evidence.graph.innermostField(in: entered) {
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
    guard item == .none else {
      // A run that is shared under the item's own key may have yet to apply the effect.
      return graph[step].verb.callee == nil || graph.items(item, deciding: graph[step].verb.identity) != item
    }
    guard let field = catalogue.values.fields[name], graph.itemField(field) == nil else { return false }
    return isSharedOnPurpose && catalogue.values.stated.contains(name) && !catalogue.shared.contains(field)
  }

  /// True if the work would have done the step, but for a row that was written for another value of the effect.
  func isRowTooCoarse(before step: StepID, for name: NameID, in work: Int, item: ItemPath) -> Bool {
    guard isRequired(name) else { return false }
    func misleads(_ test: StepID) -> Bool { isMisled(at: test, about: name, in: work, item: item) }
    if ledger.works[work].rare.outdated.contains(step), misleads(step) { return true }
    return !isOffPath(step, in: work, item: item, unless: misleads) && isOffPath(step, in: work, item: item)
  }

  /// True if such a row made the work fail, in a call of `holder` that handles the error.
  func isRefusedByCoarseRow(of work: Int, for name: NameID, by holder: Int?) -> Bool {
    let calls = callers(of: work).compactMap { ledger.works[$0].parentCall }.map { ledger.calls[$0] }
    guard isRequired(name), let call = calls.first(where: { $0.work == holder }) else { return false }
    let catcher = catcher(cuttingOff: call.step, in: record(of: call.work, item: call.items))
    return isMisled(at: catcher ?? call.step, about: name, in: call.work, item: call.items)
  }

  /// True if such a row caused the error that a block around the step has caught.
  func isCutOffByCoarseRow(_ step: StepID, for name: NameID, in work: Int, item: ItemPath) -> Bool {
    guard isRequired(name), let block = catalogue.catchingBlock(around: step, in: record(of: work, item: item)) else {
      return false
    }
    return isMisled(at: block, about: name, in: work, item: item)
  }

  private func isMisled(at test: StepID, about name: NameID, in work: Int, item: ItemPath) -> Bool {
    let rows = rowsOfOtherValues(of: name, at: test, in: work, item: item)
    guard !rows.isEmpty else { return false }
    let isNamed = catalogue.values.stated.contains(name) || graph.itemField(catalogue.values.fields[name]) != nil
    let isStrict = isNamed && !rows.allSatisfy(isCounter)
    return isStrict || !recordsRefusal(at: test, in: record(of: work, item: item))
  }

  func isRequired(_ name: NameID) -> Bool {
    graph.expectations.once.contains(name) || graph.expectations.eventually.contains(name)
  }

  /// The rows that this step met, itself or in a call that they made fail, and that were written for another value.
  private func rowsOfOtherValues(of name: NameID, at test: StepID, in work: Int, item: ItemPath) -> [RowAccess] {
    if let access = graph[test].row {
      return meetsOtherValue(of: name, at: test, in: work, item: item) ? [access] : []
    }
    if graph[test].verb.isBlock {
      let causes = causesOfFailure(in: record(of: work, item: item)).filter { graph.bodies(around: $0).contains(test) }
      return causes.flatMap { rowsOfOtherValues(of: name, at: $0, in: work, item: item) }
    }
    guard graph[test].verb.callee != nil else { return [] }
    let calls = calls(of: record(of: work, item: item)).map { ledger.calls[$0] }
    let canRefuseByReply = !graph[test].verb.arms.isEmpty
    let refused = calls.filter {
      $0.step == test && ($0.outcome == .failed(.terminal) || canRefuseByReply && $0.outcome == .answered)
    }
    return refused.flatMap(\.callees).filter { $0 > work }.flatMap { callee in
      causesOfFailure(in: ledger.works[callee]).flatMap {
        rowsOfOtherValues(of: name, at: $0, in: callee, item: ledger.works[callee].unit.items.positions)
      }
    }
  }

  /// The steps around a `fail` or `reply` that ran or a `stop` that did not, and those that never ended, such as a
  /// call whose error was passed on.
  private func causesOfFailure(in work: WorkRecord) -> [StepID] {
    catalogue.index.steps(of: work.unit.handler).flatMap { step -> [StepID] in
      guard work.begun.contains(step) else { return graph[step].verb.isStop ? catalogue.nestings[step.index] : [] }
      if case .fail = graph[step].verb { return catalogue.nestings[step.index] }
      if case .reply = graph[step].verb, work.isFinished { return catalogue.nestings[step.index] }
      return work.ended.contains(step) || work.rare.outdated.contains(step) ? [] : [step]
    }
  }

  private func meetsOtherValue(of name: NameID, at test: StepID, in work: Int, item: ItemPath) -> Bool {
    guard let access = graph[test].row, let writer = entry(at: test, in: work, item: item).writer else { return false }
    let own = Lineage(root: ledger.works[work].unit.root, items: item)
    guard let field = catalogue.values.fields[name] else {
      // Each item owes such an effect, but nothing says that another request does.
      return writer.root == own.root && !isCounter(access) && isApplied(name, for: writer)
    }
    guard field != access.field else { return false }
    let value = catalogue.countedValue(of: name, for: own)
    // Before the items, only the key that starts their handler tells which requests have the same ones.
    let isBeforeItems = graph.itemField(field) != nil && value.items == .none
    let hasOtherStartKey = graph.requestField(of: field).map { $0 != access.field } ?? false
    if isBeforeItems, !hasOtherStartKey { return false }
    guard catalogue.countedValue(of: name, for: writer) != value else { return false }
    guard catalogue.values.stated.contains(name) else { return !isCounter(access) && isApplied(name, for: writer) }
    let entries = ledger.root(writer.root).map(entryHandlers) ?? []
    return writer.root == own.root || entries.contains { catalogue.reaches($0, name) }
  }

  private func isCounter(_ access: RowAccess) -> Bool { access.declared.map { graph.rows[$0].range != nil } ?? false }

  /// The effects that this write leaves to a scan, which visits the row only for another value of theirs.
  func effectsLeftToOthersRow(by write: StepID, in work: Int) -> [NameID] {
    let unit = ledger.works[work].unit
    guard graph[write].writesRow, let access = graph[write].row, let row = access.declared,
      ledger.rows.has(work, write, .wrote) || ledger.works[work].rare.outdated.contains(write),
      let first = history(of: row, under: unit.root)?.root, first != unit.root
    else { return [] }
    let scans = catalogue.rows.flow.scans.compactMap { graph[$0].row }.filter { $0.maySelect(after: graph[write]) }
    return graph.expectations.once.filter { name in
      guard catalogue.values.stated.contains(name), !catalogue.reaches(unit.handler, name),
        scans.compactMap(\.visit).contains(where: { catalogue.reaches($0, name) })
      else { return false }
      return isApplied(name, for: Lineage(root: first)) && !isApplied(name, for: unit.lineage)
    }
  }

  /// True if the branch that the work took at this test did more than stop.
  private func recordsRefusal(at test: StepID, in work: WorkRecord) -> Bool {
    work.begun.elements.contains { step in
      let acts = graph[step].verb.isEffectOrMessage || graph[step].verb.callee != nil
      return acts && graph.rowStorage(at: step) != .memory && catalogue.nestings[step.index].dropFirst().contains(test)
        && !graph.bodies(around: step).contains(test)
    }
  }
}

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

/// Decides whether work was taken for that of another value (Tests/Engine/OutcomeTests/README.md#why-work-skipped-it).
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
    guard let field = graph.expectations.value(of: name)?.field, graph.itemField(field) == nil else { return false }
    return isSharedOnPurpose && catalogue.values.strict.contains(name) && !catalogue.shared.contains(field)
  }

  func isRequired(_ name: NameID) -> Bool {
    graph.expectations.once.contains(name) || graph.expectations.eventually.contains(name)
  }

  /// True if the row of this branch was written for another value of the effect, by work that leads to it too.
  func isForOtherValue(_ fork: Fork, of name: NameID, _ own: Lineage) -> Bool {
    guard isRequired(name), let access = graph[fork.branch.step].row, let rival = fork.rival else { return false }
    let isCounter = graph.isCounter(at: fork.branch.step)
    guard let field = catalogue.values.fields[name] else {
      let isOtherWork = rival.root == own.root || !catalogue.values.agreed.contains(name)
      return isOtherWork && !isCounter && isApplied(name, for: rival)
    }
    guard field != access.field else { return false }
    let value = catalogue.countedValue(of: name, for: own)
    // Before the items, only the key that starts their handler tells which requests have the same ones.
    let isBeforeItems = graph.itemField(field) != nil && value.items == .none
    let hasOtherStartKey = graph.requestField(of: field).map { $0 != access.field } ?? false
    if isBeforeItems, !hasOtherStartKey { return false }
    guard catalogue.countedValue(of: name, for: rival) != value else { return false }
    guard catalogue.values.stated.contains(name) else { return !isCounter && isApplied(name, for: rival) }
    let entries = ledger.root(rival.root).map(entryHandlers) ?? []
    return rival.root == own.root || entries.contains { catalogue.reaches($0, name) }
  }

  /// True if the design turns the work away on purpose, so that it does not owe the effect.
  ///
  /// - Parameter hasActed: whether the branch has an effect, a message or a call. That may only log a duplicate, so it
  ///   is not enough where the file says that each value needs the effect.
  func isRefused(_ name: NameID, _ own: Lineage, at fork: Fork, hasActed: Bool) -> Bool {
    let isNamed = catalogue.values.stated.contains(name) || graph.itemField(catalogue.values.fields[name]) != nil
    if hasActed, !isNamed || graph.isCounter(at: fork.branch.step) { return true }
    let alternatives = graph.expectations.exclusive.filter { $0.contains(name) }.joined().filter { $0 != name }
    return alternatives.contains { other in
      effects(named: other, under: own.root).contains {
        !graph.areSiblings(ledger.effects[$0].identity.items, own.items)
      }
    } || ledger.root(own.root).map { isTurnedAway($0) || isAnswered($0, without: name) } == true
  }

  /// True if the caller of the request got an error from the design, and not only from a fault.
  private func isTurnedAway(_ root: RootRecord) -> Bool {
    toldFailed(root) != nil && root.work.map(hasFailedByDesign) == true
  }

  private func hasFailedByDesign(_ position: Int) -> Bool {
    let work = ledger.works[position]
    guard !work.isFinished || isOutside(work.unit.handler) else { return false }
    let hasRefused =
      !work.rare.outdated.isEmpty
      || work.begun.elements.contains { graph[$0].verb.endsHandler && !graph[$0].verb.isStop }
    return hasRefused
      || work.calls.map { ledger.calls[$0] }.contains { call in
        call.hasFailed && call.callees.contains { $0 > position && hasFailedByDesign($0) }
      }
  }

  /// True if the caller of the request got an answer other than `ok` that no path with the effect gives.
  private func isAnswered(_ root: RootRecord, without name: NameID) -> Bool {
    guard let paths = catalogue.paths, let entry = root.work else { return false }
    let calls = ledger.works[entry].calls.map { ledger.calls[$0] }.filter {
      $0.outcome == .answered && catalogue.flow.effects(of: $0.step, hasBegun: true).contains(name)
    }
    let isCalled = root.timer == nil && graph[ledger.works[entry].unit.handler].channels.isEmpty
    let answering = isOutside(ledger.works[entry].unit.handler) ? calls.flatMap(\.callees) : isCalled ? [entry] : []
    let steps = graph.stepIDs.filter { catalogue.names[$0.index].contains(name) }
    return answering.map { ledger.works[$0] }.contains { work in
      let replies = work.begun.elements.compactMap { step -> String? in
        if case .reply(let answer) = graph[step].verb { graph[answer] } else { nil }
      }
      guard let answer = replies.first, answer != NamedAnswer.implicitReply else { return false }
      return paths.isAnswer(answer, of: work.unit.handler, onlyWithout: steps)
    }
  }

  /// The effects that this write leaves to a scan, which visits the row only for another value of theirs.
  func effectsLeftToOthersRow(by write: StepID, in work: Int) -> [NameID] {
    let unit = ledger.works[work].unit
    guard !catalogue.leftToScans[write.index].isEmpty, let row = graph[write].row?.declared,
      ledger.rows.hasWritten(work, at: write) || ledger.works[work].rare.outdated.contains(write),
      let first = history(of: row, under: unit.root)?.root, first != unit.root
    else { return [] }
    return catalogue.leftToScans[write.index].filter {
      isApplied($0, for: Lineage(root: first)) && !isApplied($0, for: unit.lineage)
    }
  }
}

extension EffectCatalogue {
  /// The effects with a stated value that the handler of this write does not lead to, and a scan of its row does.
  func effectsLeftToScans(by write: StepID) -> [NameID] {
    guard graph[write].writesRow, graph[write].row?.declared != nil else { return [] }
    let scans = rows.flow.scans.compactMap { graph[$0].row }.filter { $0.maySelect(after: graph[write]) }
    return graph.expectations.once.filter { name in
      values.stated.contains(name) && !reaches(graph[write].handler, name)
        && scans.compactMap(\.visit).contains { reaches($0, name) }
    }
  }
}

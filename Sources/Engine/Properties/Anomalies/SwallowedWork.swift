import MachineContract
import Primitives
import ProgressGraph

/// Work that finished because its receiver took its key for another trigger's: the key is too coarse.
func swallowedTriggers(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  for work in evidence.ledger.works(where: { $0.isFinished && !$0.rare.recognised.isEmpty }) {
    for step in work.rare.recognised where evidence.bearsEffect(step, in: work) && !evidence.isKnown(step, in: work) {
      if evidence.isKeyedByWork(step) || evidence.isRequestKeyedByWork(work) { continue }
      let name = evidence.catalogue.names[step.index].first
      var anomaly = Anomaly(.lost, about: name.map { .effect($0) }, in: work.unit, step: work.finishedAt)
      anomaly.reason = name == nil ? .runShared : .keyShared
      anomalies.append(anomaly)
    }
  }
  return anomalies
}

/// Calls that another trigger's run or invocation was taken for: under their own root the target did no work.
func swallowedCalls(_ evidence: Evidence) -> [Anomaly] {
  lazy var begun = evidence.begunWork()
  return evidence.ledger.calls { $0.sharesRun }.compactMap { record in
    guard case .call(let call) = evidence.graph[record.step].verb,
      evidence.catalogue.bearsWork[call.handler.index], !evidence.isKeyedByWork(record.step)
    else { return nil }
    let caller = evidence.ledger.works[record.work]
    if begun.contains(BegunWork(handler: call.handler, lineage: Lineage(root: caller.unit.root))) { return nil }
    return Anomaly(
      code: .lost, subject: .node(call.target), key: caller.unit.root, count: 1,
      step: max(record.calledAt, record.answeredAt), unit: nil, handler: call.handler, root: caller.unit.root
    ).because(.runShared)
  }
}

/// A handler that has worked for a request, or for one of its items.
struct BegunWork: Hashable {
  let handler: HandlerID
  let lineage: Lineage
}

extension Evidence {
  /// For lookup only.
  func begunWork() -> Set<BegunWork> {
    let units = ledger.works.indices.filter { !hasJoinedRun($0) }.map { ledger.works[$0].unit }
    return Set(
      units.flatMap { unit in
        [.none, unit.items.positions].map {
          BegunWork(handler: unit.handler, lineage: Lineage(root: unit.root, items: $0))
        }
      })
  }

  /// A node with a `work` control recognises each of its steps by the key of the request, and passes that on.
  func isRequestKeyedByWork(_ work: WorkRecord) -> Bool {
    guard !catalogue.rows.keyedByWork.isEmpty, let position = ledger.position(of: work.unit) else { return false }
    return callers(of: position).compactMap { ledger.works[$0].parentCall }.contains {
      isKeyedByWork(ledger.calls[$0].step)
    }
  }

  /// What a transaction skips may hold steps without an effect; an external's one effect goes by the calling step.
  fileprivate func bearsEffect(_ step: StepID, in work: WorkRecord) -> Bool {
    !catalogue.recognisedEffects[step.index].isEmpty || graph[step].handler != work.unit.handler
  }

  /// True when what the receiver recognised was done, or turned away as old, under the same root: then the key did its
  /// duty.
  func isKnown(_ step: StepID, in work: WorkRecord) -> Bool {
    guard let root = ledger.root(work.unit.root) else { return false }
    let own = catalogue.recognisedEffects[step.index]
    let steps = own.isEmpty ? [step] : own
    func isSame(_ effect: Int) -> Bool {
      let applying = ledger.effects[effect].step
      return steps.contains { candidate in
        candidate == applying
          || catalogue.names[candidate.index].contains(where: catalogue.names[applying.index].contains)
      }
    }
    func hasName(where fits: (NameID) -> Bool) -> Bool {
      steps.contains { catalogue.names[$0.index].contains(where: fits) }
    }
    // Under a large root it is nearly always among those of its name.
    let isLarge = root.effects.count > Self.longestScan
    return isLarge && hasName { effects(named: $0, under: root.root).contains(where: isSame) }
      || root.effects.contains(where: isSame) || hasName { !rejectedWrites(of: $0, under: work.unit.root).isEmpty }
  }
}

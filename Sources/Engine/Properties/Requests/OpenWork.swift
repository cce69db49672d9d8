import MachineContract
import Primitives
import ProgressGraph

/// What one request still owes on the path that it took. Unlike an expectation, this counts every effect.
struct OpenWork {
  /// The gaps that nothing has made up for.
  private(set) var gaps: [Gap] = []
  private(set) var missing = IdentifierSet<NameID>()

  private let row: Outcome.Row
  /// Positions in `WorkLedger.works`.
  private let works: [Int]
  private let anomalies: [Anomaly]
  private let excuses: Excuses
  private let evidence: Evidence
  private let allGaps: [Gap]

  private var ledger: WorkLedger { evidence.ledger }
  private var catalogue: EffectCatalogue { evidence.catalogue }
  private var graph: Graph { _read { yield evidence.graph } }

  init(of row: Outcome.Row, works: [Int], _ anomalies: [Anomaly], _ excuses: Excuses, _ evidence: Evidence) {
    self.row = row
    self.works = works
    self.anomalies = anomalies
    self.excuses = excuses
    self.evidence = evidence
    allGaps = excuses.gaps[row.root]
    var explained = IdentifierSet<NameID>()
    var superseded = IdentifierSet<NameID>()
    for gap in allGaps {
      explained.formUnion(gap.effects)
      if gap.state == .superseded { superseded.formUnion(gap.effects) }
    }
    for var gap in allGaps where isOnPath(gap) {
      let names = missingEffects(at: gap).filter { !superseded.contains($0) } + unmovedRows(at: gap)
      guard !names.isEmpty || isOpenWithoutEffects(gap) else { continue }
      gap.state = gap.state == .skipped ? .gaveUp : excuses.state(of: gap, row.root)
      gaps.append(gap)
      missing.formUnion(IdentifierSet(names))
    }
    for name in graph.expectations.once + graph.expectations.eventually
    where row.owed.contains(name) && !explained.contains(name) && !row.applied.contains(name) {
      missing.insert(name)
    }
  }

  var isEmpty: Bool { gaps.isEmpty && missing.isEmpty && !hasStuckRow && !anomalies.contains { $0.code == .partial } }
  var isHalfDone: Bool { anomalies.contains { $0.code == .partial || $0.code == .saga } }
  var hasStuckRow: Bool { anomalies.contains { [.rowStuck, .rowCycles, .consequenceMissing].contains($0.reason) } }
  var hasMovedRow: Bool { lastWrites.contains { works.contains($0.work) } }

  var isWaiting: Bool {
    gaps.contains { $0.state == .stuck } || anomalies.contains { $0.reason == .rowCycles }
      || hasStuckRow && excuses.timer(repairing: row.root) != nil
  }

  /// True if the failure has left a record: of a durable run, by a fallback, or as the final state of a row.
  var isRecorded: Bool {
    guard !hasStuckRow else { return false }
    if missing.elements.contains(where: { evidence.failedState(before: $0, under: row.root) != nil }) { return true }
    let hasEndedRow = graph.expectations.ends.contains { ending in
      missing.contains(graph.rows[ending.row].name)
        && evidence.history(of: ending.row, under: row.root)?.last.writer != nil
    }
    return hasEndedRow
      || !gaps.isEmpty && gaps.allSatisfy { [.gaveUp, .forwarded, .handled, .cancelled].contains($0.state) }
  }

  // MARK: Gaps

  private func isOnPath(_ gap: Gap) -> Bool {
    guard gap.state != .superseded else { return false }
    guard case .step(let step, let work) = gap.omitted else { return gap.state != .skipped }
    guard gap.state == .skipped || !ledger.works[work].isFinished && evidence.isOffPath(step, in: work) else {
      return true
    }
    // A path that a failure has forced on the work is not one that the design chose.
    return catalogue.index[step].role == .forward && !evidence.isPassedBy(step, ledger.works[work])
      && (hasStoppedInFallback(work, before: step) || wasOvertakenByTimer(work))
  }

  private func missingEffects(at gap: Gap) -> [NameID] {
    let all = gap.effects.elements
    let effects = all.filter { !catalogue.requests.carriers.contains($0) }
    return (effects.isEmpty ? all : effects).filter { name in
      if graph.expectations.optional.contains(name) { return false }
      if catalogue.copied.contains(name), gap.state != .skipped { return true }
      guard !row.applied.contains(name), evidence.effects(named: name, for: row.root).isEmpty else { return false }
      // A sweep has started the same work again, and that took another branch.
      let wasRepeated = gap.state == .lost && catalogue.hasRows && hasFinished(gap.handler, besides: gap.work)
      return !wasRepeated || !allGaps.contains { $0.state == .skipped && $0.effects.contains(name) }
    }
  }

  /// The rows that the omitted work would certainly have moved, and nothing else has.
  private func unmovedRows(at gap: Gap) -> [NameID] {
    guard let flow = catalogue.requests.certainFlow, let omitted = gap.omitted else { return [] }
    let start: Int? =
      switch omitted {
      case .work(let handler): handler.index
      case .step(let step, _): catalogue.index.vertex(after: step)
      }
    let handlers = catalogue.index.handlers(below: [start].compactMap(\.self), in: flow).filter { !hasFinished($0) }
    return handlers.flatMap(catalogue.index.steps(of:)).compactMap { step in
      guard graph[step].isTransition, catalogue.index[step].isCertain, catalogue.index[step].event == nil,
        let access = graph[step].row, let declared = access.declared
      else { return nil }
      let entries = evidence.history(of: declared, under: row.root)?.entries ?? []
      let isDone =
        entries.contains { access.change == .set($0.state) } || works.contains { ledger.rows.has($0, step, .wrote) }
      return isDone ? nil : graph.rows[declared].name
    }
  }

  /// A caller that waits for a lost reply leaves nothing open. A stored record does, and so does a `fail`.
  private func isOpenWithoutEffects(_ gap: Gap) -> Bool {
    switch gap.state {
    case .parked: true
    case .stuck: !evidence.isOutside(gap.handler)
    case .gaveUp, .told, .lost, .forwarded:
      if case .work = gap.omitted { gap.work.map(hasRejected) ?? false } else { false }
    case .expired, .skipped, .handled, .ignored, .unanswered, .cancelled, .superseded: false
    }
  }

  private func hasFinished(_ handler: HandlerID, besides other: Int? = nil) -> Bool {
    works.contains { $0 != other && ledger.works[$0].unit.handler == handler && ledger.works[$0].isFinished }
  }

  private func hasStoppedInFallback(_ work: Int, before step: StepID) -> Bool {
    catalogue.index.steps(of: graph[step].handler).contains {
      $0 < step && graph[$0].verb.isStop && catalogue.index[$0].role == .fallback
        && ledger.works[work].begun.contains($0)
    }
  }

  private var lastWrites: [(work: Int, step: StepID, at: EventStep)] {
    graph.rows.indices.compactMap { declared in
      let last = evidence.history(of: declared, under: row.root)?.last
      return last.flatMap { last in last.writer.map { ($0.work, $0.step, last.at) } }
    }
  }

  /// True if a sweep or a fallback had closed a row of this work before the work ended.
  private func wasOvertakenByTimer(_ position: Int) -> Bool {
    let handler = ledger.works[position].unit.handler
    return lastWrites.contains { write in
      let writer = graph[write.step].handler
      let own = catalogue.index.forwardSteps(of: handler).compactMap { graph[$0].row }
        .filter { $0.declared == graph[write.step].row?.declared }
      return writer != handler && write.at < ledger.works[position].lastSeenAt && !own.isEmpty
        && (graph[writer].isVisit || graph[writer].isFiredByTimer || catalogue.index[write.step].role != .forward)
    }
  }

  // MARK: Decisions

  /// True if only decisions of the design have left the work open or undone it, and no failure.
  var isDeclined: Bool {
    guard !hasStuckRow else { return false }
    guard gaps.isEmpty else { return gaps.allSatisfy { $0.state != .stuck && $0.work.map(hasDeclined) == true } }
    return missing.isEmpty
      && works.allSatisfy { position in
        let work = ledger.works[position]
        let hasFailure = work.hasTimedOut || work.calls.contains { ledger.calls[$0].hasFailed }
        return !graph[work.unit.handler].isVisit
          && (!hasFailure || evidence.isOutside(work.unit.handler) || hasDeclined(position))
      }
  }

  /// True if a decision explains every failure of this work, and there is one.
  private func hasDeclined(_ position: Int) -> Bool {
    let work = ledger.works[position]
    let failed = work.calls.filter { ledger.calls[$0].hasFailed }
    guard failed.allSatisfy({ ledger.calls[$0].callees.contains { $0 > position && hasDeclined($0) } }) else {
      return false
    }
    return work.hasTimedOut ? hasWithheldSignal : !failed.isEmpty || hasRejected(position)
  }

  /// True if the work ended at a `fail` that neither an error, a sweep nor its own earlier attempt led it to.
  private func hasRejected(_ position: Int) -> Bool {
    let work = ledger.works[position]
    return !work.isFinished
      && catalogue.index.forwardSteps(of: work.unit.handler).contains { step in
        guard case .fail = graph[step].verb, work.begun.contains(step) else { return false }
        let tests = catalogue.nestings[step.index].filter { graph[$0].row != nil }
        return tests.isEmpty
          || !wasOvertakenByTimer(position)
            && !tests.contains { evidence.meetsOwnClaim(at: $0, in: position, of: position) }
      }
  }

  /// True if some work chose a branch without its `signal`, as an approver does who never answers.
  private var hasWithheldSignal: Bool {
    works.contains { position in
      let work = ledger.works[position]
      let signals = catalogue.index.steps(of: work.unit.handler).filter {
        if case .signal = graph[$0].verb { true } else { false }
      }
      return !signals.isEmpty && signals.allSatisfy { evidence.isPassedBy($0, work) }
    }
  }
}

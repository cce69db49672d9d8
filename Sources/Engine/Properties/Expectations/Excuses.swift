import MachineContract
import Primitives
import ProgressGraph

/// Looks for the evidence that excuses a violation (docs/decisions/judge.md). Most runs never ask, so it is lazy.
final class Excuses {
  private let evidence: Evidence
  /// By root.
  let failures: [UInt64: CleanFailure]
  private(set) lazy var gaps = Gaps(evidence)
  private lazy var isOutlasted = evidence.outlastedRoots()
  private lazy var expiredRoots = Set(evidence.ledger.stored.filter(evidence.outlastsRetention).map(\.root))
  private lazy var pendingEffects = evidence.ledger.roots.flatMap { pendingGaps(under: $0.root) }
    .reduce(into: IdentifierSet<NameID>()) { $0.formUnion($1.effects) }

  private var graph: Graph { _read { yield evidence.graph } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  init(_ outcome: Outcome) {
    evidence = outcome.evidence
    failures = Dictionary(uniqueKeysWithValues: outcome.failures.map { ($0.root, $0) })
  }

  // MARK: Missing effects

  /// The gaps that each need an excuse. A path that the design chose counts only where nothing failed.
  func gaps(before name: NameID, under root: UInt64) -> [Gap] {
    let all = gaps[root].filter { $0.effects.contains(name) }
    let isLeftToOthers =
      all.allSatisfy { $0.state == .skipped } && all.contains(where: \.isGuarded)
      && (!evidence.effects(named: name).isEmpty || pendingEffects.contains(name)
        || all.allSatisfy { awaitsPendingRow($0, under: root) })
      && !isOwedPerRow(name)
    if var gap = all.first(where: { $0.state == .superseded || isLeftToOthers }) {
      gap.state = .superseded
      return [gap]
    }
    // One redrive is enough for one effect, whatever became of the other ways to it.
    if !catalogue.copied.contains(name), let parked = all.first(where: { $0.state == .parked }) { return [parked] }
    let highest = all.map(\.state.rank).max()
    return all.filter { $0.state.rank == highest }
  }

  /// True if the effect is applied once for each declared row, so that another trigger's effect does not count.
  private func isOwedPerRow(_ name: NameID) -> Bool {
    !graph.rows.isEmpty
      && graph.stepIDs.contains {
        catalogue.names[$0.index].contains(name) && catalogue.rows.flow.followsRow(graph[$0].handler)
          && !catalogue.rows.guarded.contains($0)
          && catalogue.rows.flow.rowField(of: $0).map(catalogue.shared.contains) != true
      }
  }

  func excuse(for gap: Gap, before name: NameID, in row: Outcome.Row, isOnce: Bool) -> Excuse? {
    let isImplied = graph.expectations.impliesEventually
    var kind: Excuse.Kind? =
      switch gap.state {
      // Without a fault, work on a declared row is parked by a race, or by a step that always fails.
      case .parked, .forwarded:
        evidence.facts.isFaultless && catalogue.rows.flow.followsRow(gap.handler) ? nil : .parked
      case .expired: .expired
      case .cancelled: .compensated
      case .superseded: .superseded
      case .stuck: mayWait(gap.handler, under: row.root) ? .waiting : nil
      case .told: isOnce || isOutlasted(row.root) ? .callerTold : nil
      case .gaveUp: isOnce || isOutlasted(row.root) ? .gaveUp : nil
      case .unanswered: isOnce || evidence.isOutside(gap.handler) || row.remaining.isEmpty ? .callerTold : nil
      case .handled where isOnce || isImplied && isOutlasted(row.root): .notOnPath
      case .handled: isOutlasted(row.root) && hasCompensated(gap, in: row) ? .compensated : nil
      case .ignored: isOnce ? .ignored : nil
      case .skipped: isOnce || isImplied ? .notOnPath : nil
      case .lost: nil
      }
    if kind == nil, isOnce, failures[row.root] != nil {
      let caller = evidence.ledger.root(row.root).flatMap(evidence.entryPoint)
      return Excuse(kind: .callerTold, handler: caller, step: gap.step)
    }
    if kind == nil, isTolerated(gap, before: name, in: row) { kind = .tolerated }
    return kind.map { Excuse(kind: $0, handler: gap.handler, step: gap.step) }
  }

  /// True if the holder's `on_error` steps led to a compensation, which undid an effect.
  private func hasCompensated(_ gap: Gap, in row: Outcome.Row) -> Bool {
    guard let work = gap.work.map({ evidence.ledger.works[$0] }) else { return false }
    let steps = catalogue.index.steps(of: gap.handler).filter {
      catalogue.index[$0].role == .fallback && work.begun.contains($0)
    }
    return graph.expectations.compensatedBy.contains { pair in
      row.applied.contains(pair.effect) && !row.remaining.contains(pair.effect)
        && steps.contains { catalogue.flow.effects(of: $0, hasBegun: true).contains(pair.undoneBy) }
    }
  }

  /// True if stuck work is where an operator sees it, or if nothing could finish it.
  private func mayWait(_ handler: HandlerID?, under root: UInt64) -> Bool {
    let isDurable = handler.map { catalogue.isDurable[graph[$0].node.index] } ?? false
    return isOutlasted(root) && (isDurable || evidence.facts.outage == .forever || expiredRoots.contains(root))
  }

  // MARK: Anomalies

  func excuse(for anomaly: Anomaly) -> Excuse? {
    if evidence.isSuperseded(anomaly) { return Excuse(kind: .superseded, handler: anomaly.handler, step: anomaly.step) }
    return longFault(excusing: anomaly)
      ?? (isTolerated(anomaly) ? Excuse(kind: .tolerated, handler: anomaly.handler, step: anomaly.step) : nil)
  }

  /// The excuse for an anomaly that no design could have avoided, because a fault outlasted the retries.
  func longFault(excusing anomaly: Anomaly) -> Excuse? {
    if let goal = goal(of: anomaly) { return longFault(before: goal, excusing: anomaly) }
    guard isOutlasted(anomaly.root) else { return nil }
    if isLeftToSweep(anomaly) { return Excuse(kind: .waiting, handler: anomaly.handler, step: anomaly.step) }
    let kind: Excuse.Kind?
    switch anomaly.code {
    case .parked: kind = .parked
    case .stuck:
      // A durable run that has ended will not release its lock.
      let work = anomaly.unit.flatMap(evidence.ledger.position).map { evidence.ledger.works[$0] }
      let hasEnded = anomaly.reason == .lockHeld && work.map(evidence.isUnfinishedRun) != true
      kind = mayWait(hasEnded ? nil : anomaly.handler, under: anomaly.root) ? .waiting : nil
    case .lost: kind = anomaly.reason == .recordGone && expiredRoots.contains(anomaly.root) ? .expired : nil
    case .partial, .saga: return pendingWork(finishing: anomaly)
    case .dup, .ooo, .orphan, .overload, .diverge, .stale, .state: kind = nil
    }
    return kind.map { Excuse(kind: $0, handler: anomaly.handler, step: anomaly.step) }
  }

  private func pendingGaps(under root: UInt64) -> [Gap] {
    var lost = IdentifierSet<NameID>()
    for gap in gaps[root] where [.lost, .ignored, .gaveUp].contains(gap.state) { lost.formUnion(gap.effects) }
    return gaps[root].filter {
      [.parked, .expired].contains($0.state) || $0.state == .stuck && mayWait($0.handler, under: root)
        || $0.state == .forwarded
          && ![catalogue.reach[$0.handler.index], catalogue.compensatingNames].contains(where: lost.intersects)
    }
  }

  private func pendingWork(finishing halfDone: Anomaly) -> Excuse? {
    let pending = pendingGaps(under: halfDone.root)
    guard let first = pending.first, evidence.canFinish(halfDone, by: eachOnce(pending.map(\.handler))) else {
      return nil
    }
    let kind: Excuse.Kind = first.state == .stuck ? .waiting : first.state == .expired ? .expired : .parked
    return Excuse(kind: kind, handler: first.handler, step: first.step)
  }

  // MARK: Declared rows

  /// Under a fault that never heals, a row that a scan selects waits like a durable run.
  func sweep(leadingTo name: NameID, under root: UInt64) -> Excuse? {
    guard evidence.facts.neverHeals else { return nil }
    return (evidence.sweepers(under: root).first { establishes(.effect(name), $0) } ?? poller(failingBefore: name))
      .map { Excuse(kind: .waiting, handler: $0, step: evidence.ledger.lastSeenAt) }
  }

  /// A timer whose last firing still passed its test of a row, and then failed on the way to a shared effect.
  private func poller(failingBefore name: NameID) -> HandlerID? {
    guard graph.expectations.countingField(of: name).map(catalogue.shared.contains) == true else { return nil }
    let firings = evidence.ledger.roots.filter { $0.timer != nil }
    return firings.grouped(by: \.timer?.handler).compactMap(\.last).lazy.compactMap { [self] firing in
      gaps[firing.root].first { $0.state == .ignored && $0.isGuarded && $0.effects.contains(name) }?.handler
    }.first
  }

  /// True if a firing found a row missing whose write is parked, so that a firing after the redrive will find it.
  private func awaitsPendingRow(_ gap: Gap, under root: UInt64) -> Bool {
    guard evidence.ledger.root(root)?.timer != nil else { return false }
    return catalogue.index.steps(of: gap.handler).contains { read in
      guard graph[read].readsRow, let access = graph[read].row, let row = graph[read].rowName else { return false }
      func stops(_ steps: [StepID]) -> Bool { steps.contains { graph[$0].verb.isStop } }
      let waitsForRow = stops(access.missing) || !access.found.isEmpty && !stops(access.found)
      return waitsForRow && pendingEffects.contains(row) && evidence.effects(named: row).isEmpty
    }
  }

  private func isLeftToSweep(_ anomaly: Anomaly) -> Bool {
    guard evidence.facts.neverHeals, !graph.rows.isEmpty, let handler = anomaly.handler else { return false }
    guard anomaly.code == .stuck else {
      return [.lost, .partial, .saga].contains(anomaly.code)
        && evidence.canFinish(anomaly, by: evidence.sweepers(under: anomaly.root))
    }
    return graph[handler].isFiredByTimer
      && catalogue.rows.flow.handlers(from: [handler]).contains { other in
        catalogue.rows.flow.scans.contains { graph[$0].handler == other }
      }
  }

  /// What has not come true, for a violation of `ends` or `then`.
  private func goal(of anomaly: Anomaly) -> (term: Expectations.Term, field: NameID?)? {
    if anomaly.code == .stuck, case .row(let row, _) = anomaly.subject {
      return (.row(row, graph.rows[row].values), graph.rows[row].field)
    }
    guard anomaly.reason == .consequenceMissing, case .implication(let position) = anomaly.subject else { return nil }
    let implication = graph.expectations.implies[position]
    return (implication.consequence, graph.field(of: implication))
  }

  /// The failure of any trigger with the row's value counts, if it is visible and its work leads to the goal.
  private func longFault(before goal: (term: Expectations.Term, field: NameID?), excusing anomaly: Anomaly) -> Excuse? {
    for root in evidence.roots(sharing: goal.field, with: anomaly.root) where isOutlasted(root) {
      for gap in gaps[root] {
        guard let kind = visibleFailure(gap, under: root),
          catalogue.rows.flow.handlers(from: [gap.handler]).contains(where: {
            establishes(goal.term, $0)
          })
        else { continue }
        return Excuse(kind: kind, handler: gap.handler, step: gap.step)
      }
    }
    guard evidence.facts.neverHeals else { return nil }
    return evidence.sweepers(under: anomaly.root).first { establishes(goal.term, $0) }
      .map { Excuse(kind: .waiting, handler: $0, step: anomaly.step) }
  }

  private func visibleFailure(_ gap: Gap, under root: UInt64) -> Excuse.Kind? {
    switch gap.state {
    case .parked, .forwarded: .parked
    case .expired: .expired
    case .stuck: mayWait(gap.handler, under: root) ? .waiting : nil
    case .told: .callerTold
    case .unanswered: evidence.isOutside(gap.handler) ? .callerTold : nil
    case .gaveUp: .gaveUp
    case .skipped, .lost, .handled, .ignored, .cancelled, .superseded: nil
    }
  }

  private func establishes(_ term: Expectations.Term, _ handler: HandlerID) -> Bool {
    catalogue.index.steps(of: handler).contains {
      catalogue.index.establishes(term, $0, names: catalogue.names[$0.index])
    }
  }

  // MARK: Tolerances

  private func isTolerated(_ gap: Gap, before name: NameID, in row: Outcome.Row) -> Bool {
    guard !graph.expectations.tolerate.isEmpty else { return false }
    let isPartial = evidence.ledger.root(row.root)?.effects.contains {
      !evidence.isUndone[$0] && graph[evidence.ledger.effects[$0].step].handler == gap.handler
    }
    let codes: [AnomalyCode] = gap.state == .stuck ? [.stuck] : isPartial == true ? [.lost, .partial] : [.lost]
    let channels = gaps.channels(above: gap.work, record: gap.record)
    func accepts(_ code: AnomalyCode, in handler: HandlerID) -> Bool {
      catalogue.tolerance(of: Anomaly(code, about: .effect(name), in: handler), after: channels) { _ in true } != nil
    }
    // Work that a caller goes on without is also lost work of the node that has the effect.
    let owners = [.handled, .ignored].contains(gap.state) ? graph.handlerIDs.filter { catalogue.does($0, name) } : []
    return codes.contains { accepts($0, in: gap.handler) }
      || !owners.isEmpty && owners.allSatisfy { accepts(.lost, in: $0) }
  }

  private func isTolerated(_ anomaly: Anomaly) -> Bool {
    guard !graph.expectations.tolerate.isEmpty else { return false }
    let gap = gaps[anomaly.root].first { $0.handler == anomaly.handler }
    let work = anomaly.unit.flatMap(evidence.ledger.position)
    let channels = gaps.channels(above: work ?? gap?.work, record: work == nil ? gap?.record : nil)
    let tolerance = catalogue.tolerance(of: anomaly, after: channels) { name in
      if case .group(let position) = anomaly.subject {
        return !evidence.isSuperseded(name, in: graph.expectations.allOrNone[position], under: anomaly.root)
      }
      let own = gaps[anomaly.root].filter { $0.effects.contains(name) }
      return own.isEmpty ? !evidence.exists(name, under: anomaly.root) : own.contains { $0.state != .skipped }
    }
    return tolerance != nil
  }
}

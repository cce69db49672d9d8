import MachineContract
import Primitives
import ProgressGraph

/// Looks for the evidence that excuses a violation (Tests/Engine/OutcomeTests/README.md). Most runs never ask, so it is
/// lazy.
///
/// `parked` and `waiting` do not ask whether the work would ever finish. The recovery tests that, and after it they
/// excuse nothing.
final class Excuses {
  private let evidence: Evidence
  /// By root.
  let failures: [UInt64: CleanFailure]
  private let rows: [Outcome.Row]
  private lazy var isOutlasted = evidence.outlastedRoots()
  private lazy var expiredRoots = Set(evidence.ledger.stored.filter(evidence.outlastsRetention).map(\.root))
  /// The first work of any trigger that is parked or waiting.
  private lazy var anyPendingWork = evidence.ledger.roots.lazy.compactMap { self.pendingWork(under: $0.root) }.first
  private lazy var expiredEffects = evidence.ledger.roots.map(\.root).filter(expiredRoots.contains)
    .flatMap { root in gaps[root].filter { state(of: $0, root) == .expired } }
    .reduce(into: IdentifierSet<NameID>()) { $0.formUnion($1.effects) }
  private lazy var hasTimer = catalogue.hasRows && graph.handlers.contains { $0.isFiredByTimer || $0.isRepair }

  private var gaps: Gaps { evidence.gaps }
  private var graph: Graph { _read { yield evidence.graph } }
  private var catalogue: EffectCatalogue { evidence.catalogue }
  private var conditions: [FaultCondition] { evidence.facts.conditions }

  init(_ outcome: Outcome) {
    evidence = outcome.evidence
    rows = outcome.rows
    failures = Dictionary(uniqueKeysWithValues: outcome.failures.map { ($0.root, $0) })
  }

  // MARK: Missing effects

  /// The gaps that each need an excuse. A path that the design chose counts only where nothing failed.
  func gaps(before name: NameID, under root: UInt64) -> [Gap] {
    deciding(gaps.open(before: name, under: root), before: name, isOfItem: false)
  }

  /// The same for each item of the request that owes the effect and lacks it.
  func gapsOfItems(before name: NameID, under root: UInt64) -> [(item: ItemPath, gaps: [Gap])] {
    guard catalogue.values.hasItems else { return [] }
    func item(_ path: ItemPath) -> ItemPath {
      catalogue.countedValue(of: name, for: Lineage(root: root, items: path)).items
    }
    let own = gaps.open(before: name, under: root)
    let byItem = Dictionary(grouping: own) { item($0.items) }
    // A row that no scan has visited has left no gap.
    let scanned = catalogue.flow.ofScans.indices.filter { catalogue.flow.ofScans[$0].contains(name) }
    let rows = scanned.flatMap { evidence.histories(of: $0, under: root) }.filter { $0.root == root }
    return (own.map(\.items) + rows.map(\.items)).map(item).withoutRepeats.compactMap { item in
      guard item != .none, !evidence.isApplied(name, for: Lineage(root: root, items: item)) else { return nil }
      let gaps = deciding(byItem[item] ?? [], before: name, isOfItem: true)
      let isOtherTurn = graph.itemFields(in: item).contains(where: graph.isTurn) && gaps.first?.state == .skipped
      return isOtherTurn ? nil : (item, gaps)
    }
  }

  private func deciding(_ all: [Gap], before name: NameID, isOfItem: Bool) -> [Gap] {
    let isLeftToOthers =
      !isOfItem && all.allSatisfy { $0.state == .skipped } && all.contains(where: \.isGuarded)
      && (!evidence.effects(named: name).isEmpty || expiredEffects.contains(name))
      && catalogue.values.agreed.contains(name)
    if var gap = all.first(where: { $0.state == .superseded || isLeftToOthers }) {
      gap.state = .superseded
      return [gap]
    }
    // One redrive is enough for one effect, whatever became of the other ways to it.
    if !catalogue.copied.contains(name), let parked = all.first(where: { $0.state == .parked }) { return [parked] }
    let highest = all.map(\.state.rank).max()
    return all.filter { $0.state.rank == highest }
  }

  func excuse(for gap: Gap, before name: NameID, in row: Outcome.Row, isOnce: Bool) -> Excuse? {
    let isImplied = graph.expectations.impliesEventually || graph.expectations.replaced.eventually.contains(name)
    var kind: Excuse.Kind? =
      switch state(of: gap, row.root) {
      case .parked: needsFault(gap) || evidence.isRecovered ? nil : .parked
      case .forwarded: needsFault(gap) ? nil : .gaveUp
      case .expired: .expired
      case .cancelled: .compensated
      case .superseded: .superseded
      case .stuck: mayWait(gap.handler, under: row.root) ? .waiting : nil
      case .told: isOnce || isOutlasted(row.root) ? .callerTold : nil
      case .gaveUp: isOnce || isOutlasted(row.root) ? .gaveUp : nil
      case .unanswered: isOnce || evidence.isOutside(gap.handler) || row.remaining.isEmpty ? .callerTold : nil
      case .handled where isOnce || isImplied && isOutlasted(row.root): .notOnPath
      case .handled: isOutlasted(row.root) && hasCompensated(gap, in: row) ? .compensated : nil
      case .ignored:
        isOnce && (graph.expectations.impliesOnce || graph.expectations.replaced.once.contains(name)) ? .ignored : nil
      case .skipped: isOnce || isImplied ? .notOnPath : nil
      case .lost, .displaced: nil
      }
    if kind == nil, isOnce, failures[row.root] != nil {
      let caller = evidence.ledger.root(row.root).flatMap(evidence.entryPoint)
      return Excuse(kind: .callerTold, handler: caller, step: gap.step)
    }
    if kind == nil, isTolerated(gap, before: name, in: row) { kind = .tolerated }
    return kind.map { Excuse(kind: $0, handler: gap.handler, step: gap.step) }
  }

  /// The excuse for an effect whose own gaps have none, from the state of the rows that it depends on.
  func excuse(forMissing name: NameID, under root: UInt64, item: ItemPath, at gap: Gap?) -> Excuse? {
    if isOutlasted(root), let failed = evidence.failedState(before: name, under: root, item: item) {
      return Excuse(kind: .gaveUp, handler: failed.writer.map { graph[$0.step].handler }, step: failed.at)
    }
    // A shared row lets another trigger do the step for this one.
    return (gap?.isGuarded == true ? anyPendingWork : nil) ?? timer(repairing: root)
  }

  /// Work is as good as expired if it waits for a record that has. Displaced work that left an effect has given up.
  func state(of gap: Gap, _ root: UInt64) -> Gap.State {
    if gap.state == .displaced { return gap.work.map(evidence.hasLeftEffect) == false ? .superseded : .gaveUp }
    return gap.state == .stuck && expiredRoots.contains(root) ? .expired : gap.state
  }

  /// Without a fault, work on a declared row is parked by a race, or by a step that always fails.
  private func needsFault(_ gap: Gap) -> Bool {
    evidence.facts.isFaultless && catalogue.rows.flow.followsRow(gap.handler)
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

  // MARK: Pending work

  /// True if stuck work is where an operator sees it, or if nothing could finish it.
  private func mayWait(_ handler: HandlerID?, under root: UInt64) -> Bool {
    let isDurable = handler.map { catalogue.isDurable[graph[$0].node.index] || graph[$0].hasDurableTimer } ?? false
    return !evidence.isRecovered && isOutlasted(root) && (isDurable || evidence.facts.outage == .forever)
  }

  /// The first work of this trigger that a long fault has parked, or keeps waiting.
  private func pendingWork(under root: UInt64) -> Excuse? {
    guard !evidence.isRecovered else { return nil }
    let gap = gaps[root].first { $0.state == .parked || $0.state == .stuck && mayWait($0.handler, under: root) }
    return gap.map { Excuse(kind: $0.state == .parked ? .parked : .waiting, handler: $0.handler, step: $0.step) }
  }

  /// A fault that never ends also stops the timers that repair rows. They get their turn in the recovery, unless work
  /// is blocked where no operator sees it.
  func timer(repairing root: UInt64) -> Excuse? {
    guard evidence.facts.neverHeals, !evidence.isRecovered, hasTimer,
      !gaps[root].contains(where: { $0.state == .stuck && !mayWait($0.handler, under: root) })
    else { return nil }
    let timer = graph.handlerIDs.first { graph[$0].isFiredByTimer } ?? graph.handlerIDs.first { graph[$0].isRepair }
    return Excuse(kind: .waiting, handler: timer, step: evidence.ledger.lastSeenAt)
  }

  // MARK: Anomalies

  func excuse(for anomaly: Anomaly) -> Excuse? {
    if evidence.isSuperseded(anomaly) { return Excuse(kind: .superseded, handler: anomaly.handler, step: anomaly.step) }
    return longFault(excusing: anomaly)
      ?? tolerance(of: anomaly).map { _ in Excuse(kind: .tolerated, handler: anomaly.handler, step: anomaly.step) }
  }

  /// The excuse for an anomaly that no design could have avoided, because a fault outlasted the retries.
  func longFault(excusing anomaly: Anomaly) -> Excuse? {
    func excuse(_ kind: Excuse.Kind) -> Excuse { Excuse(kind: kind, handler: anomaly.handler, step: anomaly.step) }
    if let goal = goal(of: anomaly) {
      let roots = evidence.roots(sharing: goal.field, with: anomaly.root).filter(isOutlasted)
      return unfinishedWork(of: roots, excusing: anomaly) {
        self.catalogue.index.establishes(goal.term, $0, names: self.catalogue.names[$0.index])
      }
    }
    let root = anomaly.root
    guard isOutlasted(root) else { return nil }
    switch anomaly.code {
    case .parked: return evidence.isDealtWith(anomaly) ? excuse(.gaveUp) : evidence.isRecovered ? nil : excuse(.parked)
    case .stuck:
      if expiredRoots.contains(root) { return excuse(.expired) }
      // A durable run that has ended will not release its lock.
      let work = anomaly.unit.flatMap(evidence.ledger.position).map { evidence.ledger.works[$0] }
      let hasEnded = anomaly.reason == .lockHeld && work.map(evidence.isUnfinishedRun) != true
      return mayWait(hasEnded ? nil : anomaly.handler, under: root) ? excuse(.waiting) : nil
    case .lost:
      return anomaly.reason == .recordGone && expiredRoots.contains(root) ? excuse(.expired) : timer(repairing: root)
    case .partial, .saga: return unfinishedWork(of: [root], excusing: anomaly) { self.repairs(anomaly, $0) }
    case .dup, .ooo, .orphan, .overload, .diverge, .stale, .state: return nil
    }
  }

  /// No recovery brings an expired record back, so that counts only if its work leads to a step that is missing.
  private func unfinishedWork(of roots: [UInt64], excusing anomaly: Anomaly, isMissing: (StepID) -> Bool) -> Excuse? {
    for root in roots where expiredRoots.contains(root) {
      for gap in gaps[root] where state(of: gap, root) == .expired {
        let steps = catalogue.rows.flow.handlers(from: [gap.handler]).flatMap(catalogue.index.steps(of:))
        if steps.contains(where: isMissing) { return Excuse(kind: .expired, handler: gap.handler, step: gap.step) }
      }
    }
    return roots.lazy.compactMap(pendingWork).first ?? timer(repairing: anomaly.root)
  }

  /// True if the step belongs to the half-done work, applies a member that its group lacks, or compensates.
  private func repairs(_ halfDone: Anomaly, _ step: StepID) -> Bool {
    let names = catalogue.names[step.index]
    if catalogue.isCompensating[step.index] || names.contains(where: catalogue.compensatingNames.contains) {
      return true
    }
    guard case .group(let position) = halfDone.subject else { return graph[step].handler == halfDone.handler }
    return graph.expectations.allOrNone[position].contains {
      names.contains($0) && !evidence.exists($0, under: halfDone.root)
    }
  }

  /// What has not come true, for a violation of `ends` or `then`.
  func goal(of anomaly: Anomaly) -> (term: Expectations.Term, field: NameID?)? {
    if anomaly.code == .stuck, case .row(let row, _) = anomaly.subject {
      return (.row(row, graph.rows[row].values), graph.rows[row].field)
    }
    guard anomaly.reason == .consequenceMissing, case .implication(let position) = anomaly.subject else { return nil }
    let implication = graph.expectations.implies[position]
    return (implication.consequence, catalogue.values.implicationFields[position])
  }

  // MARK: Tolerances

  private func isTolerated(_ gap: Gap, before name: NameID, in row: Outcome.Row) -> Bool {
    guard !graph.expectations.tolerate.isEmpty else { return false }
    let isPartial = evidence.ledger.root(row.root)?.effects.contains {
      !evidence.isUndone[$0] && graph[evidence.ledger.effects[$0].step].handler == gap.handler
    }
    let codes: [AnomalyCode] = evidence.isStuck(gap) ? [.stuck] : isPartial == true ? [.lost, .partial] : [.lost]
    let channels = evidence.channels(of: gap)
    func accepts(_ code: AnomalyCode, in handler: HandlerID) -> Bool {
      let anomaly = Anomaly(code, about: .effect(name), in: handler)
      return catalogue.tolerance(of: anomaly, after: channels, under: conditions) { _ in true } != nil
    }
    // Work that a caller goes on without is also lost work of the node that has the effect.
    let owners = gap.state.isCaught ? graph.handlerIDs.filter { catalogue.does($0, name) } : []
    return codes.contains { accepts($0, in: gap.handler) }
      || !owners.isEmpty && owners.allSatisfy { accepts(.lost, in: $0) }
  }

  /// The position of the entry that accepts the anomaly.
  func tolerance(of anomaly: Anomaly) -> Int? {
    guard !graph.expectations.tolerate.isEmpty else { return nil }
    let causes = ToleratedCauses(of: anomaly, excuses: self, evidence: evidence, rows: rows)
    return (tolerance(naming: anomaly) ?? causes.tolerance).flatMap(graph.expectations.tolerate.firstIndex)
  }

  /// The entry for its subject or its work.
  private func tolerance(naming anomaly: Anomaly) -> Expectations.Tolerance? {
    // The search for its channels takes as long as the chain of messages before it.
    let isGroup = if case .group = anomaly.subject { true } else { false }
    guard graph.expectations.tolerate.contains(where: { isGroup || $0.covers(anomaly.code) }) else { return nil }
    let gap = gaps[anomaly.root].first { $0.handler == anomaly.handler }
    let work = anomaly.unit.flatMap(evidence.ledger.position)
    let channels = gaps.channels(above: work ?? gap?.work, record: work == nil ? gap?.record : nil)
    return catalogue.tolerance(of: anomaly, after: channels, under: conditions) { name in
      if case .group(let position) = anomaly.subject {
        return !evidence.isSuperseded(name, in: graph.expectations.allOrNone[position], under: anomaly.root)
      }
      let own = gaps[anomaly.root].filter { $0.effects.contains(name) }
      return own.isEmpty ? !evidence.exists(name, under: anomaly.root) : own.contains { $0.state != .skipped }
    }
  }
}

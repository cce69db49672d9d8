import MachineContract
import Primitives
import ProgressGraph

/// STATE: a commit left a counter outside its range. Nothing later can take that back.
func rangeBreaches(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.rows.histories.all.compactMap { history in
    history.breach.map { entry in
      var anomaly = evidence.anomaly(.state, about: .row(history.row, entry.state), history, at: entry)
      anomaly.history = history.moments(until: entry.at, of: evidence.graph.rows[history.row], in: evidence.ledger)
      anomaly.expectation = .inRange(history.row)
      return anomaly.because(.outOfRange)
    }
  }
}

/// STUCK: a row remains in a state that `ends` does not list, or its sweeps take it through one forever.
func stuckRows(_ evidence: Evidence) -> [Anomaly] {
  evidence.graph.expectations.ends.flatMap { ending in
    evidence.ledger.rows.histories.all.filter { $0.row == ending.row && !isOutOfRange($0, evidence.graph) }.compactMap {
      history in
      let visited = [history.last] + (evidence.isCycling(history) ? history.lastCycle : [])
      guard let entry = visited.first(where: { $0.state != .missing && !ending.states.contains($0.state) }) else {
        return nil
      }
      var anomaly = evidence.anomaly(.stuck, about: .row(history.row, entry.state), history, at: entry)
      anomaly.expectation = .ends(history.row)
      return anomaly.because(entry.at == history.last.at ? .rowStuck : .rowCycles)
    }
  }
}

/// Such a counter is reported once, for its first breach, and not for each value that it can end in. That breach also
/// violates `ends`.
func isOutOfRange(_ history: RowHistory, _ graph: Graph) -> Bool {
  graph.rows[history.row].range?.contains(history.last.state.raw) == false
    && !graph.expectations.tolerate.contains { $0.covers(.state) }
}

/// The write or the effect that made a term true; its work is a position in `WorkLedger.works`.
private typealias Witness = (work: Int?, at: EventStep)

/// STATE: the condition of an implication holds for some value, and its consequence does not.
func brokenImplications(_ evidence: Evidence) -> [Anomaly] {
  evidence.graph.expectations.implies.enumerated().flatMap { position, implication in
    let fields = implication.terms.map { evidence.catalogue.values.field(of: $0, in: evidence.graph) }
    let reported = Set(
      evidence.ledger.terms.all.filter { $0.implication == position }.compactMap(\.breach?.change.root))
    return evidence.rootGroups(by: evidence.catalogue.values.implicationFields[position]).filter(reported.isDisjoint)
      .compactMap {
        roots in
        evidence.judgedItems(of: fields, under: roots).lazy.compactMap {
          breach(of: position, among: roots, item: $0, evidence)
        }.first
      }
  }
}

private func breach(of position: Int, among roots: [UInt64], item: JudgedItem, _ evidence: Evidence) -> Anomaly? {
  let implication = evidence.graph.expectations.implies[position]
  // Only the moments show whether the other term began before or after such an expiry.
  let expiring = implication.isAlways ? implication.terms.compactMap(\.row).filter(evidence.graph.expiresByTimer) : []
  let histories = expiring.flatMap { evidence.histories(of: $0, under: roots[0], item: item.path) }
  if histories.contains(where: { $0.last.hasExpired || !$0.earlierLives.isEmpty }) { return nil }
  // Two cycling rows may move together, so only the cycle of a single one is judged as a whole.
  let cycling = implication.terms.compactMap(\.row).compactMap {
    evidence.history(of: $0, under: roots[0], item: item.path)
  }
  .filter { !$0.lastCycle.isEmpty && evidence.isCycling($0) }
  let cycle = cycling.count == 1 ? cycling[0].lastCycle : []
  func witness(_ term: Expectations.Term, isCondition: Bool) -> Witness? {
    var atEnd = evidence.witness(of: term, among: roots, item: item, isCondition: isCondition)
    if atEnd == nil, isCondition || implication.isNegated, case .row(let row, let states) = term {
      let lives = evidence.histories(of: row, under: roots[0], item: item.path).flatMap(\.earlierLives)
      atEnd = lives.last { states.contains($0.state) }.map { ($0.writer?.work, $0.at) }
    }
    guard case .row(let row, let states) = term, row == cycling.first?.row else { return atEnd }
    guard isCondition || implication.isNegated else {
      return cycle.allSatisfy { states.contains($0.state) } ? atEnd : nil
    }
    return atEnd ?? cycle.first { states.contains($0.state) }.map { ($0.writer?.work, $0.at) }
  }
  guard let condition = witness(implication.condition, isCondition: true) else { return nil }
  let consequence = witness(implication.consequence, isCondition: false)
  guard (consequence != nil) == implication.isNegated else { return nil }
  let last = consequence.flatMap { $0.at > condition.at ? $0 : nil } ?? condition
  let change = TermChange(root: roots[0], work: last.work, at: last.at)
  return evidence.violation(of: position, by: change, for: item, historyUntil: .max)
}

extension Evidence {
  /// Nil for the row of an item, unless `item` says which.
  func history(of row: Int, under root: UInt64, item: ItemPath = .none) -> RowHistory? {
    ledger.rows.histories.history(of: row, for: Lineage(root: root, items: item), catalogue)
  }

  /// The row of a request, or those of its items that agree with this one. None for a row in memory, which does
  /// not last.
  func histories(of row: Int, under root: UInt64, item: ItemPath = .none) -> [RowHistory] {
    guard !graph.rows[row].isInMemory else { return [] }
    if let own = history(of: row, under: root, item: item) { return [own] }
    return ledger.rows.histories.histories(of: row, under: root, catalogue).filter {
      !graph.areSiblings($0.items.positions, item.positions)
    }
  }

  /// The triggers that have this one's value of the field.
  func roots(sharing field: NameID?, with root: UInt64) -> [UInt64] {
    field.map(catalogue.shared.contains) == true ? ledger.roots.map(\.root) : [root]
  }

  /// The last write of a row of this trigger whose final state says that the effect has failed: `ends` lists it, and
  /// work that has the effect would have left another of those states.
  func failedState(before name: NameID, under root: UInt64, item: ItemPath = .none) -> RowHistory.Entry? {
    graph.expectations.ends.lazy.compactMap { [self] ending in
      histories(of: ending.row, under: root, item: item).map(\.last).first { last in
        last.writer != nil && ending.states.contains(last.state)
          && !catalogue.goesWith(name, row: ending.row, in: [last.state])
          && catalogue.goesWith(name, row: ending.row, in: ending.states + [.missing])
      }
    }.first
  }

  /// True for lost work that a scan has made up for: its effects exist or were declined, and its rows have ended as
  /// they should.
  func isRepairedByScan(_ anomaly: Anomaly) -> Bool {
    guard anomaly.code == .lost, let handler = anomaly.handler else { return false }
    let histories = graph.rows.indices.map { self.histories(of: $0, under: anomaly.root, item: anomaly.lineage.items) }
    guard histories.joined().contains(where: { visits(to: $0).contains(where: \.isFinished) }) else { return false }
    let steps = catalogue.rows.flow.handlers(from: [handler]).flatMap(catalogue.index.forwardSteps)
    return steps.allSatisfy { step in
      guard !graph[graph[step].handler].isVisit || graph[step].handler == handler else { return true }
      guard graph.isLastingTransition(step), let row = graph[step].row?.declared else {
        guard graph[step].verb.output == nil else { return true }
        return catalogue.names[step.index].allSatisfy {
          !effects(named: $0, for: anomaly.root).isEmpty
            || gaps.isDeclined($0, for: anomaly.lineage, after: anomaly.step)
        }
      }
      let states = histories[row].map(\.last.state)
      return !states.isEmpty
        && graph.expectations.ends.contains { $0.row == row && states.allSatisfy($0.states.contains) }
    }
  }

  private func visits(to history: RowHistory) -> [WorkRecord] {
    catalogue.rows.flow.scans.compactMap { graph[$0].row }.filter { $0.declared == history.row }.compactMap { scan in
      scan.visit.flatMap {
        let unit = WorkUnit(
          node: graph[$0].node, handler: $0, root: history.root, path: $0.fingerprint ^ history.items.raw, trigger: 0)
        return ledger.position(of: unit).map { ledger.works[$0] }
      }
    }
  }

  /// True if a timer would visit the row again, and was stopped only because the row repeats its states.
  fileprivate func isCycling(_ history: RowHistory) -> Bool {
    guard !history.last.hasExpired else { return false }
    let scans = catalogue.rows.flow.visits(of: history.row, in: history.last.state).compactMap(graph.scan)
    return scans.contains { catalogue.rows.timedHandlers.contains(graph[$0].handler) }
      && !visits(to: history).contains { $0.arrivedAt > history.last.at }
  }

  fileprivate func anomaly(
    _ code: AnomalyCode, about subject: AnomalySubject, _ history: RowHistory, at entry: RowHistory.Entry
  ) -> Anomaly {
    var unit = entry.writer.map { ledger.works[$0.work].unit }
    if history.items != .none { unit?.items = history.items }
    let root = unit?.root ?? history.root
    var anomaly = Anomaly(
      code: code, subject: subject, key: root, count: 1, step: entry.at, unit: unit,
      handler: unit?.handler ?? ledger.root(root).flatMap(entryPoint), root: root)
    anomaly.history = history.moments(of: graph.rows[history.row], in: ledger)
    return anomaly
  }

  /// One group of triggers for each value of the field.
  fileprivate func rootGroups(by field: NameID?) -> [[UInt64]] {
    let all = ledger.roots.map(\.root)
    return field.map(catalogue.shared.contains) == true && !all.isEmpty ? [all] : all.map { [$0] }
  }

  /// What made the term true; nil if it is false.
  ///
  /// - Parameter isCondition: a row that nobody has used satisfies a condition only if one of the triggers is about it.
  fileprivate func witness(of term: Expectations.Term, among roots: [UInt64], item: JudgedItem, isCondition: Bool)
    -> Witness?
  {
    switch term {
    case .effect(let name):
      let standing = roots.flatMap { effects(named: name, under: $0) }.filter {
        !isUndone[$0] && counts($0, for: item)
      }
      return standing.max().map { (ledger.effects[$0].works.last, ledger.effects[$0].lastAt) }
    case .signal(let name): return taking(of: name, among: roots, item: item).map { ($0.work, $0.at) }
    case .row(let row, let states):
      let lasts = histories(of: row, under: roots[0], item: item.path).map(\.last)
      guard lasts.isEmpty else { return lasts.last { states.contains($0.state) }.map { ($0.writer?.work, $0.at) } }
      let entries = roots.compactMap(ledger.root).flatMap(entryHandlers)
      let isMeant = !isCondition || entries.contains { catalogue.rows.flow.rows(startedAt: $0).has(row) }
      return isMeant && states.contains(graph.rows[row].initial) ? (nil, 0) : nil
    }
  }

  func entryHandlers(of root: RootRecord) -> [HandlerID] {
    graph.entryPoint(ofRoot: root.root).map(catalogue.index.handlers) ?? entryPoint(of: root).map { [$0] } ?? []
  }
}

extension EffectCatalogue {
  struct EffectAndStates: Hashable {
    let effect: NameID
    let row: Int
    let states: [RowState]
  }

  /// True if some handler leads both to the effect and to one of the states when nothing fails.
  fileprivate func goesWith(_ name: NameID, row: Int, in states: [RowState]) -> Bool {
    companions.value(for: EffectAndStates(effect: name, row: row, states: states)) {
      hasHandler(leadingTo: name, and: .row(row, states))
    }
  }

  private func hasHandler(leadingTo name: NameID, and state: Expectations.Term) -> Bool {
    let writes = graph.stepIDs.filter { index[$0].role == .forward && index.establishes(state, $0, names: []) }
    let forward = index.flow { index[$0].role == .forward && !graph[$0].isScan }
    let writers = Set(forward.reversed.reached(from: writes.map { graph[$0].handler.index }))
    return graph.handlerIDs.contains { handler in
      let steps = index.forwardSteps(of: handler)
      let toState = steps.filter { writes.contains($0) || index.vertex(after: $0).map(writers.contains) == true }
      return steps.contains { toEffect in
        reach(of: toEffect).contains(name)
          && toState.contains {
            $0 == toEffect ? index.receivers(of: $0).count > 1 : !index.excludes($0, toEffect)
          }
      }
    }
  }
}

extension GraphIndex {
  /// True if the step can make the term true.
  func establishes(_ term: Expectations.Term, _ step: StepID, names: [NameID]) -> Bool {
    switch term {
    case .effect(let name): return names.contains(name)
    case .signal(let name): return graph[step].verb.awaitedSignals.contains(name)
    case .row(let row, let states):
      guard graph[step].writesRow, let access = graph[step].row, access.declared == row else { return false }
      return if case .set(let state) = access.change { states.contains(state) } else { true }
    }
  }
}

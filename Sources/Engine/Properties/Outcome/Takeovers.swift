import MachineContract
public import Primitives
import ProgressGraph

/// A dead letter whose consumers have done more than raise an alert (Tests/Engine/OutcomeTests/README.md#a-takeover).
public struct Takeover: Equatable, Sendable {
  /// The channel, id and consumer of the record that was parked.
  public let channel: ChannelID
  public let message: UInt64
  public let consumer: NodeID
  /// False if it depends on work that they have yet to finish.
  public let isComplete: Bool
  let parkedAt: EventStep
}

extension Evidence {
  /// By root. For lookup only.
  func findTakeovers() -> [UInt64: [Takeover]] {
    lazy var summaries = WorkSummaries(self)
    var found: [UInt64: [Takeover]] = [:]
    for record in ledger.stored {
      for consumer in record.consumers where consumer.parkedAt >= 0 {
        guard let handler = catalogue.consumers(of: record).first(where: { graph[$0].node == consumer.node }),
          let queue = graph.reader(handler, of: record.channel).deadLetters, isRead(queue)
        else { continue }
        let parked = ParkedRecord(record, of: handler, summaries, self)
        let others = summaries.deadLetter(of: record, in: queue)
        let isComplete = parked.isTakenOver(by: others)
        guard isComplete || parked.isTakenOver(by: parked.assumingSuccess(of: others)) else { continue }
        found[record.root, default: []].append(
          Takeover(
            channel: record.channel, message: record.message, consumer: consumer.node, isComplete: isComplete,
            parkedAt: consumer.parkedAt))
      }
    }
    return found
  }

  /// An incomplete takeover counts only until the recovery, which lets it finish.
  func hasTakeover(under root: UInt64, where isMeant: (Takeover) -> Bool) -> Bool {
    takeovers[root, default: []].contains { isMeant($0) && ($0.isComplete || !isRecovered) }
  }
}

extension WorkJudge {
  /// The dead letters that an operator should leave alone, as the run stands now.
  public func takeovers(facts: RunFacts) -> [Takeover] {
    guard catalogue.hasReadDeadLetters else { return [] }
    let evidence = Evidence(ledger: ledger, catalogue: catalogue, facts: facts)
    return ledger.roots.flatMap { evidence.takeovers[$0.root] ?? [] }
  }
}

/// What the work for a parked record had to do, and how far it came.
private struct ParkedRecord {
  private let evidence: Evidence
  private let root: UInt64
  private let handler: HandlerID
  private let record: StoredRecord
  private let summaries: WorkSummaries
  private let item: ItemPath
  private let event: NameID?
  private let progress: WorkSummary
  private let owed: [NameID]
  /// Its steps on declared rows, and those of the work that it leads to.
  private let rowSteps: [StepID]

  private var catalogue: EffectCatalogue { evidence.catalogue }
  private var graph: Graph { _read { yield evidence.graph } }

  init(_ record: StoredRecord, of handler: HandlerID, _ summaries: WorkSummaries, _ evidence: Evidence) {
    self.evidence = evidence
    self.handler = handler
    self.record = record
    self.summaries = summaries
    root = record.root
    item = evidence.origin(of: record)?.items ?? .none
    event = evidence.event(of: record)
    let work = evidence.ledger.workPosition(of: record, at: evidence.graph[handler].node, handler: handler)
    progress = work.map { summaries[$0] } ?? WorkSummary()
    let all = evidence.catalogue.flow.effects(of: handler, event: event).elements
    let effects = all.filter { !evidence.catalogue.requests.carriers.contains($0) }
    owed = effects.isEmpty ? all : effects
    rowSteps = evidence.catalogue.declaredRowSteps(below: handler)
  }

  func isTakenOver(by others: WorkSummary) -> Bool {
    isGivenUp(by: others) || others.transitions.elements.contains(where: closesRow) || isFinished(by: others)
  }

  func assumingSuccess(of others: WorkSummary) -> WorkSummary {
    var future = others
    for handler in others.pending.elements {
      let effects = catalogue.flow.effects(of: handler, event: event)
      future.applied.formUnion(effects)
      future.promised.formUnion(effects)
      future.attempted.formUnion(effects)
      let transitions = catalogue.declaredRowSteps(below: handler).filter { graph[$0].isTransition }
      future.transitions.formUnion(IdentifierSet(transitions))
    }
    return future
  }

  private func isGivenUp(by others: WorkSummary) -> Bool {
    func isDone(_ name: NameID) -> Bool {
      !owed.contains(name) && (others.applied.contains(name) || others.recognised.contains(name))
    }
    let alternatives = graph.expectations.exclusive.filter { $0.contains(where: owed.contains) }.joined()
    return alternatives.contains(where: isDone)
      || graph.expectations.compensatedBy.contains { isDone($0.undoneBy) && belongsWithWork($0.effect) }
  }

  private func belongsWithWork(_ effect: NameID) -> Bool {
    let isInGroup = graph.expectations.allOrNone.contains { $0.contains(effect) && $0.contains(where: owed.contains) }
    return owed.contains(effect) || isInGroup || summaries.isApplied(effect, above: record)
  }

  private func closesRow(_ transition: StepID) -> Bool {
    guard let row = graph[transition].row?.declared, case .set(let state) = graph[transition].row?.change else {
      return false
    }
    let own = rowSteps.filter { graph[$0].row?.declared == row }
    guard !own.isEmpty, !isOwn(transition) else { return false }
    if let ending = graph.expectations.ends.first(where: { $0.row == row }) { return ending.states.contains(state) }
    return state != graph.rows[row].initial && !own.contains { graph[$0].row?.states?.contains(state) == true }
  }

  /// True if the parked work makes the same change when nothing fails.
  private func isOwn(_ transition: StepID) -> Bool {
    let access = graph[transition].row
    return rowSteps.contains { step in
      let isSame = graph[step].row?.declared == access?.declared && graph[step].row?.change == access?.change
      return isSame && catalogue.index[step].role == .forward && catalogue.decisions[step.index].isEmpty
    }
  }

  private func isFinished(by others: WorkSummary) -> Bool {
    let hasAddedEffect = owed.contains { others.applied.contains($0) && !progress.applied.contains($0) }
    let hasTriedAll = !owed.isEmpty && owed.allSatisfy(others.attempted.contains)
    var both = progress
    both.add(others)
    let hasTakenPart = hasAddedEffect || others.transitions.elements.contains(where: isOwn)
    guard hasTriedAll || hasTakenPart && !lacksTransition(after: both) else { return false }
    let required = owed.filter { !graph.expectations.optional.contains($0) }
    return !required.contains { isMissing($0, after: both) || lacksCopy(of: $0, after: others) }
      && !hasOpenRow(after: others)
  }

  /// True if the effect is owed several times, and one of them is left.
  private func lacksCopy(of name: NameID, after others: WorkSummary) -> Bool {
    guard !others.promised.contains(name) else { return false }
    if progress.owedToItems.contains(name) || others.owedToItems.contains(name) { return true }
    if let steps = catalogue.requests.sameNamed[name] {
      let handlers = catalogue.index.handlers(below: [handler.index], in: catalogue.requests.certainFlow)
      let places = steps.count { handlers.contains(graph[$0].handler) }
      if places > 1, evidence.effects(named: name, for: root).count < places { return true }
    }
    let isRedone = others.applied.contains(name) || others.recognised.contains(name) || others.skipped.contains(name)
    return catalogue.copied.contains(name) && progress.interrupted.contains(name) && !isRedone
  }

  /// True if nobody made the last change that the parked work always makes to one of its rows.
  private func lacksTransition(after work: WorkSummary) -> Bool {
    let certain = rowSteps.filter { graph[$0].isTransition && catalogue.index[$0].isCertain }.compactMap {
      graph[$0].row
    }
    let made = work.transitions.elements.compactMap { graph[$0].row }
    return graph.rows.indices.contains { row in
      guard let last = certain.last(where: { $0.declared == row }) else { return false }
      return !made.contains { $0.declared == row && $0.change == last.change }
    }
  }

  private func isMissing(_ name: NameID, after work: WorkSummary) -> Bool {
    let expected = graph.expectations
    if work.applied.contains(name) || work.recognised.contains(name) { return false }
    if catalogue.rows.commonEffects.contains(name), !evidence.effects(named: name).isEmpty { return false }
    let isOwedOnEveryPath = !expected.impliesEventually && expected.eventually.contains(name)
    return isOwedOnEveryPath || !work.skipped.contains(name)
  }

  private func hasOpenRow(after others: WorkSummary) -> Bool {
    graph.expectations.ends.contains { ending in
      guard rowSteps.contains(where: { graph[$0].row?.declared == ending.row }) else { return false }
      let writes = others.transitions.elements.compactMap { graph[$0].row }.filter { $0.declared == ending.row }
      let isEnded = ending.states.contains { state in writes.contains { $0.change == .set(state) } }
      let rows = evidence.histories(of: ending.row, under: root, item: item)
      return !isEnded && rows.contains { !ending.states.contains($0.last.state) }
    }
  }
}

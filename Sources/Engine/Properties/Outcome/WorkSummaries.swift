import MachineContract
import Primitives
import ProgressGraph

/// What some work did, with all work that followed from it through calls and messages.
struct WorkSummary {
  var applied = IdentifierSet<NameID>()
  /// Effects that their receiver had already, or had in a newer version.
  var recognised = IdentifierSet<NameID>()
  /// What the steps that began lead to.
  var attempted = IdentifierSet<NameID>()
  /// Effects on branches that were not taken.
  var skipped = IdentifierSet<NameID>()
  /// What the steps lead to that unfinished work has left, or not done in every branch.
  var interrupted = IdentifierSet<NameID>()
  /// Effects that one of its items still lacks, after all work of the run.
  var owedToItems = IdentifierSet<NameID>()
  /// The transitions that were made, or tried on a row that has their state.
  var transitions = IdentifierSet<StepID>()
  /// The consumers that have not finished one of its records.
  var pending = IdentifierSet<HandlerID>()
  /// What those lead to, in a summary that assumes their success.
  var promised = IdentifierSet<NameID>()

  mutating func add(_ other: WorkSummary) {
    applied.formUnion(other.applied)
    recognised.formUnion(other.recognised)
    attempted.formUnion(other.attempted)
    skipped.formUnion(other.skipped)
    interrupted.formUnion(other.interrupted)
    owedToItems.formUnion(other.owedToItems)
    transitions.formUnion(other.transitions)
    pending.formUnion(other.pending)
    promised.formUnion(other.promised)
  }
}

/// The summary of each piece of work in a run, from one pass over the ledger.
struct WorkSummaries {
  private let evidence: Evidence
  private var byWork: [WorkSummary] = []

  private var ledger: WorkLedger { _read { yield evidence.ledger } }
  private var catalogue: EffectCatalogue { evidence.catalogue }
  private var graph: Graph { _read { yield evidence.graph } }

  init(_ evidence: Evidence) {
    self.evidence = evidence
    var sent = Array(repeating: [StoredRecord](), count: ledger.works.count)
    for record in ledger.stored {
      if let origin = evidence.origin(of: record) { sent[origin.work].append(record) }
    }
    byWork = ledger.works.indices.map(ownSteps)
    // Work is recorded after the work that starts it.
    for position in ledger.works.indices.reversed() {
      let callees = ledger.works[position].calls.flatMap { ledger.calls[$0].callees }
      for part in callees.map({ byWork[$0] }) + sent[position].map(consumers) { byWork[position].add(part) }
    }
  }

  subscript(work: Int) -> WorkSummary { byWork[work] }

  /// What became of a record's dead letter in this queue, and in the channels that it went on to.
  func deadLetter(of record: StoredRecord, in queue: ChannelID) -> WorkSummary {
    var channels = IdentifierSet([queue])
    var summary = WorkSummary()
    for copy in evidence.copies(of: record) where channels.contains(copy.channel) {
      let next = catalogue.index.subscribers(of: copy.channel) + catalogue.index.deadLetters(of: copy.channel)
      channels.formUnion(IdentifierSet(next))
      summary.add(consumers(of: copy))
    }
    return summary
  }

  /// True if work that led to the record has applied the effect, itself or through its calls.
  func isApplied(_ name: NameID, above record: StoredRecord) -> Bool {
    var sender = evidence.origin(of: record)?.work
    for _ in ledger.works.indices {
      guard let top = sender.flatMap({ Array(evidence.callers(of: $0)).last }) else { break }
      if evidence.effects(below: top).contains(where: { evidence.isNamed(name, $0) }) { return true }
      sender = ledger.storedRecord(of: ledger.works[top].unit.trigger).flatMap {
        evidence.origin(of: ledger.stored[$0])?.work
      }
    }
    return false
  }

  private func consumers(of record: StoredRecord) -> WorkSummary {
    var summary = WorkSummary()
    for handler in catalogue.takers(of: record) {
      let work = ledger.workPosition(of: record, at: graph[handler].node, handler: handler)
      if let work { summary.add(byWork[work]) }
      let hasEnded = work.map { ledger.works[$0].isFinished || ledger.works[$0].isAborted } ?? false
      if !hasEnded { summary.pending.insert(handler) }
    }
    return summary
  }

  private func ownSteps(of position: Int) -> WorkSummary {
    let work = ledger.works[position]
    var summary = WorkSummary()
    for effect in work.effects.map({ ledger.effects[$0] }) {
      summary.applied.formUnion(IdentifierSet([effect.identity.name] + catalogue.names[effect.step.index]))
    }
    var onPath = IdentifierSet<NameID>()
    var offPath = IdentifierSet<NameID>()
    for step in catalogue.index.steps(of: work.unit.handler) {
      let hasBegun = work.begun.contains(step)
      let effects = catalogue.flow.effects(of: step, hasBegun: hasBegun)
      if !hasBegun, evidence.isOffPath(step, in: position) {
        offPath.formUnion(effects)
      } else {
        onPath.formUnion(effects)
        let hasEnded = work.isFinished || catalogue.nestings[step.index].allSatisfy { catalogue.hasEnded($0, in: work) }
        if !hasEnded { summary.interrupted.formUnion(effects) }
      }
      if catalogue.values.hasItems, !effects.isEmpty {
        summary.owedToItems.formUnion(IdentifierSet(owedToItems(effects.elements, at: step, in: position)))
      }
      if hasBegun { summary.attempted.formUnion(effects) }
      if hasBegun, hasReachedState(of: step, in: position) { summary.transitions.insert(step) }
      if isRecognised(step, in: work) { summary.recognised.formUnion(effects) }
    }
    summary.skipped = IdentifierSet(offPath.elements.filter { !onPath.contains($0) })
    return summary
  }

  private func owedToItems(_ effects: [NameID], at step: StepID, in position: Int) -> [NameID] {
    evidence.items(owing: step, in: position).filter { $0 != .none }.flatMap { item -> [NameID] in
      let work = evidence.record(of: position, item: item)
      // The work that the step has started knows which branches it took.
      let hasCallee = evidence.calls(of: work).contains {
        ledger.calls[$0].step == step && !ledger.calls[$0].callees.isEmpty
      }
      let hasSent = graph[step].verb.output != nil && catalogue.hasEnded(step, in: work)
      let isPassedOn = hasSent || hasCallee && catalogue.names[step.index].isEmpty
      guard !isPassedOn, !evidence.isOffPath(step, in: position, item: item) else { return [] }
      return effects.filter { !evidence.isApplied($0, for: work.unit.lineage) }
    }
  }

  private func isRecognised(_ step: StepID, in work: WorkRecord) -> Bool {
    let isAnsweredWithoutWork = work.calls.contains {
      ledger.calls[$0].step == step && ledger.calls[$0].outcome == .answered && ledger.calls[$0].callees.isEmpty
    }
    return isAnsweredWithoutWork || work.rare.recognised.contains(step) || work.rare.outdated.contains(step)
  }

  private func hasReachedState(of step: StepID, in position: Int) -> Bool {
    guard graph[step].isTransition, let access = graph[step].row, let row = access.declared else { return false }
    if ledger.rows.hasWritten(position, at: step) { return true }
    let unit = ledger.works[position].unit
    return evidence.histories(of: row, under: unit.root, item: unit.items).contains {
      access.change == .set($0.last.state)
    }
  }
}

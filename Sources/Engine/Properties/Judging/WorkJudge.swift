public import MachineContract
public import Primitives
public import ProgressGraph

/// Judges work by what machines let observers see, and by nothing else: it knows no fault.
///
/// Owner: whoever drives the run. A value: a copy taken at any step goes on by itself. Feed it every `WorkObservation`
/// in order; ask for a verdict whenever one is wanted.
public struct WorkJudge: Sendable {
  private var storage: CopyOnWrite<WorkLedger>
  /// Nil until the recovery begins.
  private var firstRest: Boxed<FirstRest>?

  /// For reading only.
  var ledger: WorkLedger { storage.shared }
  var catalogue: EffectCatalogue { ledger.catalogue }

  /// - Parameters:
  ///   - graph: as deployed, so that names of implied effects and the engine's channel are known.
  ///   - same: the fields that have one value for all triggers of the load.
  public init(graph: Graph, same: [NameID] = []) {
    let catalogue = EffectCatalogue(graph: graph, same: same)
    storage = CopyOnWrite(WorkLedger(catalogue: catalogue))
  }

  /// Whether the instants of what is observed decide anything: only where something is read with a bound on its age.
  public var judgesByTime: Bool { !catalogue.boundedTables.isEmpty }

  /// Folds one observation in.
  ///
  /// - Parameters:
  ///   - machine: where it was observed; it tells the instances of a node apart.
  ///   - step: the event it came with, not below the one before.
  ///   - instant: when that was, in virtual time; only the age of data is judged by it.
  public mutating func observe(
    _ observation: WorkObservation, on machine: MachineID?, step: Int, at instant: SimInstant
  ) {
    storage.update { $0.observe(observation, on: machine, step: step, at: instant) }
  }

  /// Folds in some observations of one action.
  @inline(__always)
  public mutating func observe(
    _ rows: borrowing Table<ObservedWork>, in range: Range<Int>, step: Int, at instant: SimInstant
  ) {
    storage.update { $0.observe(rows, in: range, step: step, at: instant) }
  }

  mutating func reserveCapacity(like other: WorkJudge) { storage.update { $0.reserveCapacity(like: other.ledger) } }

  /// Takes in that an instance of a node has lost what it had in memory: its work waits for nothing any more.
  public mutating func noteLostMemory(of node: NodeID, on machine: MachineID?, step: Int) {
    storage.update { $0.noteLostMemory(of: node, on: machine, step: step) }
  }

  /// From now on, a verdict is that of the first rest, and what the recovery adds to it.
  public mutating func beginRecovery(after rest: FirstRest) { firstRest = Boxed(wrappedValue: rest) }

  /// The first `choose` steps and waits `from: outside` that were decided, in order.
  public var decisions: [StepID] { ledger.decided }

  /// A fingerprint of what was done to the world so far: every effect, as often as it was applied.
  public var appliedEffects: UInt64 { ledger.applied }

  /// The most calls within calls so far: how deep the deepest chain of callers was.
  public var deepestCalls: Int { ledger.deepest }

  /// True if an attempt of a durable node has failed.
  public var hasDurableFailure: Bool {
    !ledger.works { $0.failedAt >= 0 && catalogue.isDurable[$0.unit.node.index] }.isEmpty
  }

  /// False where no record or durable run is unfinished, so that `RunFacts.missing` decides nothing.
  public var dependsOnLogs: Bool {
    ledger.stored.contains { record in
      record.consumers.count(where: \.isDone) < max(catalogue.takers(of: record).count, min(1, record.consumers.count))
    } || ledger.works.indices.contains { ledger.works[$0].acceptedAt >= 0 && !ledger.works[$0].isFinished }
  }

  /// What the run shows. Pure; cost: proportional to the work and effects seen so far.
  ///
  /// - Parameter settled: true at quiescence and at the horizon, where nothing more will happen. While the run is still
  ///   under way only what is already there is told, such as DUP, OOO, PARKED and STALE: the rest may yet come right.
  public func verdict(settled: Bool, facts: RunFacts = RunFacts()) -> Judgement {
    verdict(settled: settled, facts: facts, waits: nil)
  }

  func waiters(facts: RunFacts) -> [Waiter] {
    guard facts.neverHeals || !catalogue.endlessSteps.isEmpty else { return [] }
    return Evidence(ledger: ledger, catalogue: catalogue, facts: facts).waiters
  }

  /// - Parameter waits: of the whole run, where this judge has seen only some of its root triggers.
  func verdict(settled: Bool, facts: RunFacts, waits: WaitGraph?) -> Judgement {
    let present = presentVerdict(settled: settled, facts: facts, waits: waits)
    return firstRest?.wrappedValue.judgement.followed(by: present) ?? present
  }

  /// The verdict on the run as it is now, without that of its first rest.
  func presentVerdict(settled: Bool, facts: RunFacts, waits: WaitGraph?) -> Judgement {
    let evidence = Evidence(ledger: ledger, catalogue: catalogue, facts: facts, firstRest: firstRest?.wrappedValue)
    let settled = settled && !evidence.awaitsAbsentSender(of: catalogue.signalLinks)
    let outcome = Outcome(evidence, isSettled: settled)
    var anomalies = outcome.repeats + outOfOrderEffects(evidence) + parkedWork(evidence)
    anomalies += staleReads(evidence) + staleWrites(evidence) + rangeBreaches(evidence) + facts.overloads
    anomalies += brokenMoments(evidence) + forbiddenEffects(evidence)
    if settled {
      anomalies += lostWork(evidence, failures: outcome.failures)
      anomalies += orphanedCallers(evidence) + confusedValues(evidence) + forgottenWrites(evidence)
      anomalies += outcome.halfDone + outcome.sagas + outcome.conflicts
      anomalies += stuckWork(evidence) + abandonedLocks(evidence)
      if let waits = waits ?? evidence.waitGraph, !waits.isEmpty {
        anomalies = WaitingWork(evidence, graph: waits, beside: anomalies).added(to: anomalies)
      }
      if !catalogue.graph.rows.isEmpty {
        anomalies = anomalies.filter { !evidence.isRepairedByScan($0) } + stuckRows(evidence)
      }
      anomalies += brokenImplications(evidence)
    }
    if catalogue.rows.canForget { anomalies = anomalies.map(ExpiryCauses(evidence: evidence).added) }
    return ExpectationJudge(outcome, anomalies: anomalies).judgement
  }
}

extension WorkJudge: Fingerprintable {
  /// What it has seen, as far as any later verdict depends on it. The graph is the same for all that are compared.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(ledger)
    if let firstRest { fingerprinter.feed(firstRest.wrappedValue.step) }
  }
}

extension WorkJudge {
  /// The nodes at which work arrived, the steps that began in any attempt, and the channels that held a record, added
  /// to what is there.
  public func markReached(nodes: inout [Bool], steps: inout [Bool], channels: inout [Bool]) {
    var begun = IdentifierSet<StepID>()
    for index in ledger.works.indices {
      nodes[ledger.works[index].unit.node.index] = true
      begun.formUnion(ledger.works[index].begun)
    }
    for (block, step) in catalogue.plainBlockSteps where begun.contains(step) { begun.insert(block) }
    for step in steps.indices where begun.contains(StepID(step)) { steps[step] = true }
    for record in ledger.stored { channels[record.channel.index] = true }
  }
}

public import MachineContract
public import Primitives
public import ProgressGraph

/// Checks a large load in cohorts (groups of triggers), and keeps only the verdict of each finished cohort.
///
/// Triggers that share no key and no table cannot affect each other's verdict. That a cohort has finished is a guess,
/// because a duplicate message may still be in flight. A wrong guess sets `isMistaken`, and the run must then be
/// checked by a `WorkJudge`. Otherwise the verdict equals that of a `WorkJudge`.
public struct CohortJudge: Sendable {
  private struct Cohort {
    /// The expectation checker for this group of triggers; nil once the group has finished and its state is freed.
    var judge: WorkJudge?
    /// The verdict saved when this trigger group's checker was freed.
    var verdict: Judgement?

    /// Returns what `CohortJudge` tracks of the ledger; nil if the judge was freed.
    @inline(__always)
    mutating func observe(_ rows: borrowing Table<ObservedWork>, in range: Range<Int>, step: Int, at now: SimInstant)
      -> (deepest: Int, hasTakenUnknownSignal: Bool)?
    {
      judge?.observe(rows, in: range, step: step, at: now)
      return judge.map { ($0.ledger.deepest, $0.ledger.hasTakenUnknownSignal) }
    }
  }

  /// A judge that has seen nothing.
  public let blank: WorkJudge
  private let size: Int
  private let facts: RunFacts
  private let progressLimit: Int
  private var cohorts = Deque<Cohort>()
  /// The indices of the trigger groups (`cohorts`) that still have their checker, ascending.
  private var kept: [Int] = []
  private var cohortOfRoot = SerialTable<Int32>()
  private var rootCount = 0
  /// The cohort of the last root. No root is `.max`.
  private var latest = (root: UInt64.max, cohort: 0)
  /// The index in `kept` of the trigger group that last ignored a reply. The next such reply is probably near it.
  private var lastIgnored = 0
  /// The simulator steps of the last two `sweep` passes, which free the checkers of finished trigger groups.
  private var sweeps = (last: 0, before: 0)
  /// A hash of the effects applied by trigger groups that are already freed.
  private var applied: UInt64 = 0

  public private(set) var isMistaken = false
  /// The length of the longest call chain so far, as in `WorkJudge.deepestCalls`.
  public private(set) var deepestCalls = 0

  /// Creates a checker that splits the triggers into groups; nil if triggers share a key or a table, and so interact.
  ///
  /// Each group has `size` triggers. `progress()` reports on at most `progressLimit` pieces of work.
  /// The default `size` fills a `Deque` exactly: one more trigger would double the memory of a waiting group.
  public init?(
    graph: Graph, same: [NameID], facts: RunFacts = RunFacts(), size: Int = 127,
    progressLimit: Int = WorkflowProgress.usualLimit
  ) {
    guard same.isEmpty, graph.rows.isEmpty, !graph.channels.contains(where: { $0.kind == .table }) else { return nil }
    blank = WorkJudge(graph: graph)
    self.size = size
    self.facts = facts
    self.progressLimit = progressLimit
  }

  // MARK: Observing

  /// Folds in some observations of one action.
  @inline(never)
  public mutating func observe(
    _ rows: borrowing Table<ObservedWork>, in range: Range<Int>, step: Int, at instant: SimInstant
  ) {
    var end = range.lowerBound
    while end < range.upperBound {
      let (start, root) = (end, rows[end].observation.root)
      repeat { end &+= 1 } while end < range.upperBound && root != nil && rows[end].observation.root == root
      guard let cohort = root == latest.root ? latest.cohort : findCohort(of: rows[start].observation, at: step)
      else { continue }
      guard let ledger = cohorts[cohort].observe(rows, in: start..<end, step: step, at: instant) else {
        isMistaken = true
        continue
      }
      deepestCalls = max(deepestCalls, ledger.deepest)
      if ledger.hasTakenUnknownSignal { isMistaken = true }
    }
  }

  public mutating func noteLostMemory(of node: NodeID, on machine: MachineID?, step: Int) {
    for cohort in kept { cohorts[cohort].judge?.noteLostMemory(of: node, on: machine, step: step) }
  }

  @inline(never)
  private mutating func findCohort(of observation: WorkObservation, at step: Int) -> Int? {
    if step - sweeps.last > 64 * size { sweep(at: step) }
    if case .replyIgnored(_, let request) = observation { return cohort(ofRequest: request) }
    guard let root = observation.root else { return nil }
    let cohort = cohortOfRoot[root].map { Int($0) } ?? admit(root)
    latest = (root, cohort)
    return cohort
  }

  /// The index of the trigger group that sent this request; nil if that group is freed, and so needs no more replies.
  @inline(never)
  private mutating func cohort(ofRequest request: UInt64) -> Int? {
    for offset in kept.indices {
      let position = (max(0, lastIgnored - 1) + offset) % kept.count
      guard cohorts[kept[position]].judge?.ledger.request(request) != nil else { continue }
      lastIgnored = position
      return kept[position]
    }
    return nil
  }

  @inline(never)
  private mutating func admit(_ root: UInt64) -> Int {
    if rootCount % size == 0 {
      var judge = blank
      if let model = cohorts.dropLast().last?.judge { judge.reserveCapacity(like: model) }
      kept.append(cohorts.count)
      cohorts.append(Cohort(judge: judge))
    }
    rootCount += 1
    cohortOfRoot.set(Int32(cohorts.count - 1), forKey: root)
    return cohorts.count - 1
  }

  // MARK: Forgetting

  /// Frees the checkers of trigger groups that have finished. The first groups stay, as `progress()` reports on them.
  @inline(never)
  private mutating func sweep(at step: Int) {
    var told = 0
    for cohort in kept where cohort < cohorts.count - 1 {
      guard let judge = cohorts[cohort].judge else { continue }
      if told < progressLimit {
        told += judge.ledger.roots.count { $0.work != nil }
      } else if (sweeps.before..<sweeps.last).contains(judge.ledger.lastSeenAt) {
        let isQuiet = judge.ledger.unreplied == 0 && judge.hasEndedAll
        guard isQuiet || judge.seemsOver, !judge.mayWaitForever else { continue }
        let verdict = judge.verdict(settled: true, facts: facts)
        // A recovery would come back to it.
        guard !verdict.needsRecovery else { continue }
        guard isQuiet || verdict.anomalies.isEmpty && verdict.failures.isEmpty && verdict.violations.isEmpty else {
          continue
        }
        cohorts[cohort].verdict = verdict
        applied &+= judge.appliedEffects
        cohorts[cohort].judge = nil
      }
    }
    kept = kept.filter { cohorts[$0].judge != nil }
    sweeps = (step, sweeps.last)
  }

  // MARK: Recovering

  /// Keeps what each cohort shows now, as `WorkJudge.beginRecovery` does.
  public mutating func beginRecovery(facts: RunFacts, step: Int) {
    var facts = facts
    facts.overloads = []
    let waits = WaitGraph(judges.flatMap { $0.waiters(facts: facts) }, catalogue: blank.catalogue)
    for cohort in kept {
      guard let judge = cohorts[cohort].judge else { continue }
      let verdict = judge.verdict(settled: true, facts: facts, waits: waits)
      cohorts[cohort].judge?.beginRecovery(after: judge.firstRest(verdict, facts: facts, step: step))
    }
  }

  public func reruns(facts: RunFacts) -> [Rerun] { judges.flatMap { $0.reruns(facts: facts) } }

  public func takeovers(facts: RunFacts) -> [Takeover] { judges.flatMap { $0.takeovers(facts: facts) } }

  // MARK: Results

  private var judges: [WorkJudge] { kept.compactMap { cohorts[$0].judge } }

  /// The number of triggers whose history the checker still holds in memory.
  public var rememberedRoots: Int { judges.reduce(0) { $0 + $1.ledger.roots.count } }

  public var dependsOnLogs: Bool { judges.contains(where: \.dependsOnLogs) }
  public var appliedEffects: UInt64 {
    kept.reduce(applied) { $0 &+ (cohorts[$1].judge?.appliedEffects ?? 0) }
  }

  public func hasComeRound(_ unit: WorkUnit) -> Bool {
    cohortOfRoot[unit.root].flatMap { cohorts[Int($0)].judge?.hasComeRound(unit) } ?? false
  }

  public func progress() -> [WorkflowProgress] {
    var left = progressLimit
    return judges.flatMap { left > 0 ? $0.progress(within: &left) : [] }
  }

  /// The verdict over all trigger groups. The run must terminate: otherwise STUCK depends on all triggers together.
  public func verdict(settled: Bool, facts: RunFacts) -> Judgement {
    precondition(!facts.isEndless, "an endless run is judged as a whole")
    var whole = blank.verdict(settled: settled, facts: facts)
    var facts = facts
    facts.overloads = []
    let waits = WaitGraph(judges.flatMap { $0.waiters(facts: facts) }, catalogue: blank.catalogue)
    let parts =
      [whole]
      + cohorts.compactMap { cohort in
        cohort.judge?.verdict(settled: settled, facts: facts, waits: waits) ?? cohort.verdict
      }
    whole.anomalies = parts.flatMap(\.anomalies).inReportOrder
    whole.failures = parts.flatMap(\.failures)
    whole.requests = parts.flatMap(\.requests).merged
    for name in blank.catalogue.requests.counted {
      whole.effectCounts[name] = parts.reduce(0) { $0 + ($1.effectCounts[name] ?? 0) }
    }
    for position in whole.expectations.indices {
      whole.expectations[position].violatedBy = parts.flatMap { $0.expectations[position].violatedBy }
        .sorted(by: ViolationCause.precedes)
      for excuse in parts.flatMap({ $0.expectations[position].excuses }) { whole.expectations[position].add(excuse) }
    }
    whole.reached = blank.catalogue.sometimes.filter(Set(parts.flatMap(\.reached)).contains)
    return whole
  }
}

extension WorkJudge {
  /// True if all work has finished with all its effects, every call has its result, and every record was consumed.
  fileprivate var seemsOver: Bool {
    ledger.roots.allSatisfy { $0.work != nil }
      && ledger.works.indices.allSatisfy { ledger.works[$0].isFinished && ledger.works[$0].current.isEmpty }
      && ledger.calls { !hasResult($0) }.isEmpty && !dependsOnLogs && hasSentAll
  }

  /// True if all work has finished or failed, and no log holds pending work.
  fileprivate var hasEndedAll: Bool {
    ledger.works.indices.allSatisfy { ledger.works[$0].isFinished || ledger.works[$0].failedAt >= 0 } && !dependsOnLogs
      && hasSentAll
  }

  private func hasResult(_ record: CallRecord) -> Bool {
    if record.outcome == .answered { return true }
    return catalogue.callModes[record.step.index]?.isAwaited == false && !record.callees.isEmpty
  }

  /// False while a transactional outbox or a topic still has a record to forward to a channel.
  private var hasSentAll: Bool {
    var counts = Array(repeating: 0, count: catalogue.graph.channels.count)
    guard !counts.isEmpty else { return true }
    for record in ledger.stored { counts[record.channel.index] += 1 }
    return catalogue.graph.channelIDs.allSatisfy { topic in
      catalogue.index.subscribers(of: topic).allSatisfy { counts[$0.index] >= counts[topic.index] }
    }
      && ledger.works.allSatisfy { work in
        catalogue.effectSteps[work.unit.handler.index].allSatisfy { step in
          catalogue.graph[step].verb.output == nil || !work.begun.contains(step)
            || work.effects.contains { ledger.effects[$0].step == step }
        }
      }
  }
}

extension WorkObservation {
  /// The id of the top-level trigger whose work this observation concerns; nil if there is no single one.
  @inline(__always)
  public var root: UInt64? {
    switch self {
    case .arrived(let unit, _), .accepted(let unit), .attached(let unit), .finished(let unit), .aborted(let unit),
      .began(let unit, _), .performed(let unit, _), .ended(let unit, _), .replayed(let unit, _),
      .suspended(let unit, _),
      .chose(let unit, _, _, _), .checkpointed(let unit, _), .compensating(let unit), .retrying(let unit, _, _),
      .failed(let unit, _, _), .strandFailed(let unit, _, _), .waiting(let unit, _), .timedOut(let unit, _),
      .signalTaken(let unit, _, _), .read(let unit, _, _, _), .deduplicated(let unit, _), .outdated(let unit, _),
      .replied(let unit, _), .called(let unit, _, _, _), .answered(let unit, _, _), .callFailed(let unit, _, _, _):
      unit.root
    case .effect(let effect): effect.unit.root
    case .rowUpdated(let update): update.root
    case .row(let event): event.unit.root
    case .lock(let unit, _), .control(let unit, _, _), .secondStart(let unit, _): unit.root
    case .stored(let record), .storedAgain(let record), .delivered(let record, _), .leaseExpired(let record),
      .acknowledged(let record), .parked(let record), .passedOver(let record), .dropped(let record),
      .expired(let record):
      record.root
    case .signalled(let signal): signal.root
    case .client(let event): event.root
    case .started(_, let root): root
    case .due(let timer), .missed(let timer): timer.root
    case .recovery(.redriven(let record)): record.root
    case .recovery(.resumed(let unit, _)), .recovery(.rerun(let unit)): unit.root
    case .replyIgnored, .rewound, .checkpointStored, .outputAborted, .recovery(.began), .recovery(.fixed): nil
    }
  }
}

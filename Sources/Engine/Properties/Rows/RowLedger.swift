import MachineContract
import Primitives
import ProgressGraph

/// What the expectation checker has observed of database rows and database locks in one run.
struct RowLedger: Sendable {
  struct StaleWrite: Sendable {
    /// The piece of work that made the stale write, as an index into `WorkLedger.works`.
    let work: Int
    let step: StepID
    let at: EventStep
  }

  /// The writes that overwrote a row changed since it was read; only the first for each step of each piece of work.
  private(set) var staleWrites: [StaleWrite] = []
  /// The leased locks that are currently held, oldest first. `work` is the holder's index in `WorkLedger.works`.
  private(set) var locks: [(work: Int, at: EventStep)] = []
  /// For each piece of work, the ids of its first three attempts that used a row. For lookup only; affects no verdict.
  private(set) var readers: [Int: [UInt32]] = [:]
  /// The indices of the pieces of work whose lock lease expired. For lookup only; affects no verdict.
  private(set) var expired: Set<Int> = []

  private(set) var histories = RowHistories()
  var writers = RowWriters()
  /// The transitions that each piece of work has committed, packed by `code(…)`. For lookup only.
  private var transitions: Set<Int> = []
  /// An order-independent hash of `transitions`.
  private var digest: UInt64 = 0

  private static func code(_ work: Int, _ step: StepID) -> Int { work << 16 | step.index }

  /// True if some attempt of this work has committed the write of a declared row at the step.
  func hasWritten(_ work: Int, at step: StepID) -> Bool { transitions.contains(Self.code(work, step)) }

  mutating func note(_ update: RowUpdate, at step: EventStep, _ catalogue: EffectCatalogue) {
    if update.isExpiry { return histories.noteExpiry(of: update.row, for: update.lineage, catalogue) }
    guard update.age == .zero else { return }
    let entry = RowHistory.Entry(state: RowState(raw: update.state), writer: nil, at: step)
    histories.append(entry, to: update.row, for: update.lineage, catalogue)
  }

  mutating func noteCommit(
    _ event: RowEvent, of row: Int, by work: Int, at step: EventStep, _ catalogue: EffectCatalogue
  ) {
    let entry = RowHistory.Entry(
      state: RowState(raw: event.state), writer: (work, event.step), at: step, items: event.unit.items.positions)
    histories.append(entry, to: row, for: event.unit.lineage, catalogue)
    let code = Self.code(work, event.step)
    if transitions.insert(code).inserted { digest &+= UInt64(code).fingerprint }
  }

  mutating func note(_ event: RowEvent, by work: Int, at step: EventStep) {
    if readers[work, default: []].count < 3, readers[work]?.contains(event.attempt) != true {
      readers[work, default: []].append(event.attempt)
    }
    guard event.outcome == .stale, !staleWrites.contains(where: { $0.work == work && $0.step == event.step }) else {
      return
    }
    staleWrites.append(StaleWrite(work: work, step: event.step, at: step))
  }

  mutating func note(_ change: LockChange, by work: Int, at step: EventStep) {
    guard change != .taken else { return locks.append((work, step)) }
    if change == .expired { expired.insert(work) }
    if let position = locks.firstIndex(where: { $0.work == work }) { locks.remove(at: position) }
  }

  /// Adds the stale writes, held locks and writers to the state hash; nothing in a design without them.
  func feed(into fingerprinter: inout Fingerprinter) {
    for write in staleWrites { fingerprinter.feed(write.work << 16 | write.step.index) }
    for lock in locks { fingerprinter.feed(~lock.work) }
    if !transitions.isEmpty { fingerprinter.feed(digest) }
    if writers.digest != 0 { fingerprinter.feed(writers.digest) }
    histories.feed(into: &fingerprinter)
  }
}

/// STALE: an attempt wrote a row that it had read, and another attempt had written it in between.
func staleWrites(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.rows.staleWrites.map { write in
    let subject = evidence.graph[write.step].rowName.map(AnomalySubject.effect)
    var anomaly = Anomaly(.stale, about: subject, in: evidence.ledger.works[write.work].unit, step: write.at)
    anomaly.site = write.step
    return anomaly.because(.staleWrite)
  }
}

/// STUCK: a `serial` lock whose lease never expires is still held, so later work with the same key cannot start.
func abandonedLocks(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.rows.locks.compactMap { lock in
    let work = evidence.ledger.works[lock.work]
    guard evidence.graph[work.unit.node].lockLease == .forever else { return nil }
    return Anomaly(.stuck, in: work.unit, step: max(lock.at, work.interruptedAt, work.failedAt)).because(.lockHeld)
  }
}

extension WorkJudge {
  /// A hash that is equal for runs that leave the same behind: their rows end in the same states, and each of their
  /// effects happened never, once or more often.
  public var restProfile: UInt64 {
    var counts = LookupTable<UInt64, Int>()
    var sum: UInt64 = 0
    for effect in ledger.effects where counts.increment(UInt64(effect.step.raw)) <= 2 {
      sum &+= effect.step.fingerprint
    }
    for history in ledger.rows.histories.all {
      guard let last = history.entries.last else { continue }
      let state = catalogue.counters.representative(of: last.state, ofRow: history.row)
      sum &+= (~UInt64(history.row) ^ state.fingerprint).fingerprint
    }
    return sum
  }

  /// A hash that is equal for runs with the same races: their triggers, in any order, reach the same rows in as many
  /// attempts, apply the same effects, lose the same locks and continue after the same failed calls.
  ///
  /// - Parameter thinsCounters: whether the values of one of the `CounterClasses` stand for each other.
  public func raceProfile(thinsCounters: Bool) -> UInt64 {
    var sums = LookupTable<UInt64, UInt64>()
    var counts = LookupTable<UInt64, Int>()
    let hasDeclaredRows = !catalogue.graph.rows.isEmpty
    // A sweep stores hundreds of copies of a message during an outage, and the fourth meets what the third did.
    func add(_ part: UInt64, to root: UInt64) {
      if hasDeclaredRows {
        let earlier = counts.update(root.fingerprint ^ part, default: 0) { exchange(&$0, with: $0 + 1) }
        guard earlier < 3 else { return }
      }
      sums.update(root, default: 0) { $0 &+= part.fingerprint }
    }
    for (position, work) in ledger.works.enumerated() {
      let steps = catalogue.rows.rowSteps[work.unit.handler.index].filter(work.begun.contains)
      guard !steps.isEmpty else { continue }
      let attempts = (ledger.rows.readers[position]?.count ?? 0) << 1 | (ledger.rows.expired.contains(position) ? 1 : 0)
      for step in steps { add(UInt64(step.index << 8 | attempts), to: work.unit.root) }
    }
    for effect in ledger.effects {
      add(1 << 32 | UInt64(effect.step.raw), to: effect.identity.root)
    }
    // A row that passes through other states has other races.
    for history in ledger.rows.histories.all {
      let classes = history.entries.map {
        thinsCounters
          ? catalogue.counters.representative(of: $0.state, ofRow: history.row)
          : catalogue.graph.rows[history.row].bounded($0.state)
      }
      let states = classes.withoutRepeats.reduce(UInt64(history.row)) {
        ($0 ^ $1.fingerprint).fingerprint
      }
      sums.update(history.root, default: 0) { $0 &+= states &+ UInt64(history.earlierLives.count) }
    }
    for record in ledger.calls {
      guard case .failed = record.outcome, case .call(let call) = catalogue.graph[record.step].verb,
        call.onError != .fail
      else { continue }
      add(2 << 32 | UInt64(record.step.raw), to: ledger.works[record.work].unit.root)
    }
    for work in ledger.works(where: { !$0.rare.control.errors.isEmpty }) {
      for error in work.rare.control.errors where error.isCaught {
        add(2 << 32 | UInt64(error.cause.raw), to: work.unit.root)
      }
    }
    // Equal firings count once where a scan repeats them, and otherwise twice: one for each of two triggers.
    let firings = ledger.roots.filter { $0.timer != nil }.map { sums[$0.root] ?? 0 }.grouped(by: \.self)
      .flatMap { $0.prefix(hasDeclaredRows ? 1 : 2) }
    let triggers = ledger.roots.filter { $0.timer == nil }.map { sums[$0.root] ?? 0 }
    return (triggers + firings).reduce(0) { $0 &+ $1.fingerprint }
  }
}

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

  /// Whether each branching row read found its row, per piece of work, packed by `code(…)`. For lookup only.
  private var results: Set<Int> = []
  /// An order-independent hash of the row read outcomes in `results`.
  private var digest: UInt64 = 0

  private static func code(_ work: Int, _ read: StepID, isFound: Bool) -> Int {
    work << 17 | read.index << 1 | (isFound ? 1 : 0)
  }

  /// True if some attempt of this work ran the `read` step and found the row (or, if not `isFound`, missed it).
  func has(_ work: Int, read: StepID, isFound: Bool) -> Bool {
    results.contains(Self.code(work, read, isFound: isFound))
  }

  mutating func noteBranch(of read: StepID, by work: Int, isFound: Bool) {
    let code = Self.code(work, read, isFound: isFound)
    if results.insert(code).inserted { digest &+= UInt64(code).fingerprint }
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

  /// Adds the stale writes, held locks and read results to the state hash; nothing in a design without them.
  func feed(into fingerprinter: inout Fingerprinter) {
    for write in staleWrites { fingerprinter.feed(write.work << 16 | write.step.index) }
    for lock in locks { fingerprinter.feed(~lock.work) }
    if !results.isEmpty { fingerprinter.feed(digest) }
  }
}

/// STALE: an attempt wrote a row that it had read, and another attempt had written it in between.
func staleWrites(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.rows.staleWrites.map { write in
    let subject = evidence.graph[write.step].rowName.map(AnomalySubject.effect)
    return Anomaly(.stale, about: subject, in: evidence.ledger.works[write.work].unit, step: write.at).because(
      .staleWrite)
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
  /// A hash that is equal for runs with the same races: their triggers, in any order, reach the same rows in as many
  /// attempts, apply the same effects, lose the same locks and continue after the same failed calls.
  public var raceProfile: UInt64 {
    var sums: [UInt64: UInt64] = [:]
    for (position, work) in ledger.works.enumerated() {
      let steps = catalogue.index.steps(of: work.unit.handler).filter {
        catalogue.graph[$0].row != nil && work.begun.contains($0)
      }
      let attempts = (ledger.rows.readers[position]?.count ?? 0) << 1 | (ledger.rows.expired.contains(position) ? 1 : 0)
      for step in steps { sums[work.unit.root, default: 0] &+= UInt64(step.index << 8 | attempts).fingerprint }
    }
    for effect in ledger.effects {
      sums[effect.identity.root, default: 0] &+= (1 << 32 | UInt64(effect.step.raw)).fingerprint
    }
    for record in ledger.calls {
      guard case .failed = record.outcome, case .call(let call) = catalogue.graph[record.step].verb,
        call.onError != .fail
      else { continue }
      sums[ledger.works[record.work].unit.root, default: 0] &+= (2 << 32 | UInt64(record.step.raw)).fingerprint
    }
    return ledger.roots.reduce(0) { $0 &+ (sums[$1.root] ?? 0).fingerprint }
  }
}

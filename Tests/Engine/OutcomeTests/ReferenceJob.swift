import LabTesting

/// A second implementation of a stream job's rows, checkpoints and replay
/// (Tests/Engine/LabEngineTests/README.md#rows-in-a-node).
///
/// It shares no code with the product. A run gives it only the input and the timing. It keeps its own offsets, and
/// computes every value, branch, expiry and recognised repeat itself.
struct ReferenceJob {
  typealias Value = RandomJob.Value

  /// The copies of a record that is stored twice are equal.
  struct Record: Hashable {
    var request: UInt64
    var event: Int
  }

  enum Event {
    case appended(Record, milliseconds: Int)
    case started(Record)
    case finished(Record)
    /// A crash ends the work after this many reads, writes and commits.
    /// `hasCommitted` matters only if that was all of them.
    case interrupted(Record, operations: Int, hasCommitted: Bool)
    case checkpoint
    /// After a crash, or a lease that has expired.
    case restart
  }

  struct RowKey: Hashable {
    var row: Int
    /// Nil for a row that all requests share.
    var request: UInt64?
  }

  private struct Entry {
    var record: Record
    var milliseconds: Int
    var isCopy: Bool
  }

  private struct Store {
    /// Every value that a row was given, oldest first.
    var writes: [RowKey: [Value]] = [:]
    var lastWriteTimes: [RowKey: Int] = [:]
    /// The ids of the steps that a repeat of the record skips.
    var completed: [Record: Set<Int>] = [:]
    /// The requests for which the write with a `key` is done.
    var keys: Set<UInt64> = []
    /// What the reads and guards of an idempotent job saw, by step. A repeat takes the same branches.
    var seen: [Record: [Int: Value]] = [:]
  }

  private struct Attempt {
    var entry: Entry
    var operationsLeft: Int
    /// These two are stored with the next lasting write, or at the end.
    var seen: [Int: Value]
    var completed: Set<Int> = []
  }

  private enum Exit { case next, stopped, crashed }

  private let job: RandomJob
  private var log: [Entry] = []
  /// Positions in `log`.
  private var running: [Int] = []
  private var finished: Set<Int> = []
  private var store = Store()
  private var checkpoint = (store: Store(), finished: Set<Int>())
  private(set) var memory: [RowKey: Value] = [:]
  /// Where the run took a record that the offsets do not allow, or left one out.
  private(set) var problems: [String] = []

  /// The writes that would survive a crash.
  var lastingWrites: [RowKey: [Value]] { (job.keepsState ? store : checkpoint.store).writes }

  init(_ job: RandomJob, following events: [Event]) {
    self.job = job
    for event in events { follow(event) }
    problems += log.indices.filter { !checkpoint.finished.contains($0) }.map { "\(log[$0].record) is in no checkpoint" }
  }

  // MARK: Offsets and checkpoints

  private mutating func follow(_ event: Event) {
    switch event {
    case .appended(let record, let milliseconds):
      log.append(Entry(record: record, milliseconds: milliseconds, isCopy: log.contains { $0.record == record }))
    case .started(let record): start(record)
    case .finished(let record):
      guard let position = end(record) else { break }
      process(log[position], operations: .max, commits: true)
      finished.insert(position)
    case .interrupted(let record, let operations, let hasCommitted):
      if let position = end(record) { process(log[position], operations: operations, commits: hasCommitted) }
    case .checkpoint: checkpoint = (store, finished)
    case .restart:
      if !job.keepsState { store = checkpoint.store }
      finished = checkpoint.finished
      running = []
      memory = [:]
    }
  }

  private mutating func start(_ record: Record) {
    let waiting = log.indices.filter { !finished.contains($0) && !running.contains($0) }
    guard let position = waiting.first(where: { log[$0].record == record }) else {
      return problems.append("\(record) is taken again")
    }
    if let earlier = waiting.first(where: { $0 < position && mustPrecede(log[$0], log[position]) }) {
      problems.append("\(record) overtakes \(log[earlier].record)")
    }
    running.append(position)
  }

  private func mustPrecede(_ earlier: Entry, _ later: Entry) -> Bool {
    let isSameTopic = job.publications[earlier.record.event].topic == job.publications[later.record.event].topic
    let isSamePartition = isSameTopic && earlier.record.request == later.record.request
    // A copy is appended a moment after its original, which no event tells.
    let isOlder = earlier.milliseconds < later.milliseconds && !earlier.isCopy
    return isSamePartition || job.hasWindows && isOlder
  }

  /// Returns the record's position in the log.
  private mutating func end(_ record: Record) -> Int? {
    running.firstIndex { log[$0].record == record }.map { running.remove(at: $0) }
  }

  /// Records with a common row never run at once, so each can be processed whole at its end.
  private mutating func process(_ entry: Entry, operations: Int, commits: Bool) {
    let wholeHandler = 0
    if hasCompleted(wholeHandler, entry.record) { return }
    let before = store
    var attempt = Attempt(entry: entry, operationsLeft: operations, seen: store.seen[entry.record] ?? [:])
    if run(job.steps, &attempt) != .crashed, commits {
      if job.work == .transactional { attempt.completed.insert(wholeHandler) }
      remember(attempt)
    } else if job.work == .transactional {
      store = before
    }
  }

  private mutating func remember(_ attempt: Attempt) {
    store.seen[attempt.entry.record] = attempt.seen
    store.completed[attempt.entry.record, default: []].formUnion(attempt.completed)
  }

  // MARK: Steps

  private mutating func run(_ steps: [RandomJob.Step], _ attempt: inout Attempt) -> Exit {
    for step in steps where step.event == nil || step.event == attempt.entry.record.event {
      let exit = run(step, &attempt)
      if exit != .next { return exit }
    }
    return .next
  }

  private mutating func run(_ step: RandomJob.Step, _ attempt: inout Attempt) -> Exit {
    let entry = attempt.entry
    switch step.action {
    case .compute: return .next
    case .stop: return .stopped
    case .transaction(let steps): return transact(steps, id: step.id, &attempt)
    case .read(let row, let expected, let steps):
      guard survivesOperation(&attempt) else { return .crashed }
      return read(row, at: step, &attempt) == expected ? run(steps, &attempt) : .next
    case .write(let row, let change, let allowed, let otherwise):
      guard survivesOperation(&attempt) else { return .crashed }
      if hasCompleted(step.id, entry.record) { return .next }
      if step.isKeyed, !store.keys.insert(entry.record.request).inserted { return .next }
      guard allowed.isEmpty || allowed.contains(read(row, at: step, &attempt)) else { return run(otherwise, &attempt) }
      write(change, to: row, for: entry)
      if job.work == .idempotent { attempt.completed.insert(step.id) }
      if !job.rows[row].isInMemory { remember(attempt) }
      return .next
    }
  }

  private mutating func transact(_ steps: [RandomJob.Step], id: Int, _ attempt: inout Attempt) -> Exit {
    if hasCompleted(id, attempt.entry.record) { return survivesOperation(&attempt) ? .next : .crashed }
    let before = store
    let exit = run(steps, &attempt)
    guard exit != .crashed, survivesOperation(&attempt) else {
      store = before
      return .crashed
    }
    attempt.completed.insert(id)
    remember(attempt)
    return exit
  }

  private func survivesOperation(_ attempt: inout Attempt) -> Bool {
    attempt.operationsLeft -= 1
    return attempt.operationsLeft >= 0
  }

  private func hasCompleted(_ step: Int, _ record: Record) -> Bool { store.completed[record]?.contains(step) == true }

  // MARK: Rows

  private func read(_ row: Int, at step: RandomJob.Step, _ attempt: inout Attempt) -> Value {
    let value = attempt.seen[step.id] ?? value(of: row, for: attempt.entry)
    if job.work == .idempotent, !job.rows[row].isInMemory { attempt.seen.updateValue(value, forKey: step.id) }
    return value
  }

  /// A job with windows reads in the order of the appends, so its clock is the append time of the record at hand.
  private func value(of row: Int, for entry: Entry) -> Value {
    let declared = job.rows[row]
    let key = job.key(of: row, request: entry.record.request)
    if declared.isInMemory { return memory[key] ?? declared.initial }
    guard let value = store.writes[key]?.last, let written = store.lastWriteTimes[key] else { return declared.initial }
    let hasExpired = declared.windowSeconds.map { entry.milliseconds - written >= $0 * 1_000 } ?? false
    return hasExpired ? declared.initial : value
  }

  private mutating func write(_ change: RandomJob.Change, to row: Int, for entry: Entry) {
    let key = job.key(of: row, request: entry.record.request)
    let new: Value =
      switch change {
      case .add(let amount): value(of: row, for: entry).map { $0 + amount }
      case .set(let state): state
      case .keep: value(of: row, for: entry)
      }
    if job.rows[row].isInMemory {
      memory.updateValue(new, forKey: key)
    } else {
      store.writes[key, default: []].append(new)
      // A replay over kept state must not make a row older, or the job's own outage could close its window.
      store.lastWriteTimes[key] = max(entry.milliseconds, store.lastWriteTimes[key] ?? 0)
    }
  }
}

extension RandomJob {
  func key(of row: Int, request: UInt64) -> ReferenceJob.RowKey {
    ReferenceJob.RowKey(row: row, request: rows[row].isShared ? nil : request)
  }
}

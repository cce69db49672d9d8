public import MachineContract
public import Primitives

/// What a node's database holds, and what the outside remembers of it: all that survives a crash.
public struct NodeStore: Equatable, Sendable {
  /// Keys and trigger ids whose effect is in the database: dedup rows and inbox rows.
  public var applied = KeySet()
  /// Keys that receivers outside have seen. A lost disk does not make them forget.
  public var appliedOutside = KeySet()
  public var versions = RowVersions()
  @Boxed(sharing: RowTable.empty) public var rows: RowTable
  /// Of work that is not done yet.
  public var progress = Progress()
  /// Committed and not yet relayed, oldest first.
  public var outbox = IndexedList<ChannelMessage>()
  /// How many messages at the end of the outbox wait for a stream job to commit their transaction.
  public var uncommittedOutput = 0
  public var poisons: [Poison] = []
  /// The steps that report a timeout when they next act.
  public var lostResults: [StepID] = []
  /// True once an operator has fixed the code, so that no attempt fails at random.
  public var isFixed = false
  /// Oldest first.
  public var locks: [StoredLock] = []
  /// The steps that a deploy has changed, until the runs in the journal have been compared with them.
  public var changedSteps: [StepID] = []
  /// Durable timers that fired and whose work is not done, oldest first. The schedule's, not the disk's: a lost disk
  /// leaves them as they are.
  public var dueTicks: [TimerFiring] = []
  /// A stream job's: up to where its state has taken the input in, and how many checkpoints that took.
  public var offsets = CommittedOffsets()
  public var checkpoints: UInt64 = 0

  public init() {}
}

/// A step that one trigger can never get past.
public struct Poison: Equatable, Sendable {
  public var step: StepID
  /// How many triggers reach the step before the poisoned one, which is the one that makes this zero.
  public var triggersBefore: Int
  /// The triggers that passed, so that their further attempts are not counted again.
  public var passed = KeySet()
  /// The root of the poisoned trigger, once it has come.
  public var root: UInt64?
  var items = ItemPath.none
  /// True once an operator has fixed the code.
  public var isOver = false

  public init(step: StepID, nth: Int) {
    self.step = step
    triggersBefore = nth - 1
  }
}

public enum NodeWrite: Equatable, Sendable {
  case applied(DedupKey)
  /// The key's time is over.
  case expired(DedupKey)
  /// One atomic commit: keys of the rows it holds (with the inbox row), rows with a version, and the
  /// messages of the outbox.
  case transaction(keys: [UInt64], rows: [RowVersion], messages: [ChannelMessage])
  case versioned(RowVersion)
  indirect case rows(RowWrite)
  /// One atomic commit of a stream job: keyed state, the transactional sink's messages, and the input offsets.
  case checkpoint(keys: [UInt64], rows: [RowVersion], messages: [ChannelMessage], offsets: CommittedOffsets)
  case prepared(messages: Int)
  case resolved(isCommitted: Bool)
  case relayed(message: UInt64)
  case poisons([Poison])
  case lostResults([StepID])
  case fixed
  case locks([StoredLock])
  case changedSteps([StepID])
  case reached(work: UInt64, Checkpoint)
  case decided(work: UInt64, Decision)
  /// The work is done, and its progress of no use.
  case forgotten(work: UInt64)
  case tickDue(TimerFiring)
  case tickDone(root: UInt64)
}

extension NodeStore {
  mutating func absorb(_ write: NodeWrite) {
    switch write {
    case .applied(let key):
      if key.isOutside { appliedOutside.insert(key.value) } else { applied.insert(key.value) }
    case .expired(let key):
      if key.isOutside { appliedOutside.expire(key.value) } else { applied.expire(key.value) }
    case .transaction(let keys, let rows, let messages):
      for key in keys { applied.insert(key) }
      for row in rows { versions.set(row) }
      for message in messages { outbox.append(message) }
    case .checkpoint(let keys, let rows, let messages, let offsets):
      for key in keys { applied.insert(key) }
      for row in rows { versions.set(row) }
      for message in messages { outbox.append(message) }
      self.offsets.formUnion(offsets)
      checkpoints += 1
    case .versioned(let row):
      versions.set(row)
    case .prepared(let messages):
      uncommittedOutput += messages
    case .resolved(let isCommitted):
      for _ in 0..<uncommittedOutput where !isCommitted { outbox.remove(at: outbox.count - 1) }
      uncommittedOutput = 0
    case .relayed(let message):
      while let position = outbox.firstIndex(.id, message) { outbox.remove(at: position) }
    case .poisons(let poisons):
      self.poisons = poisons
    case .fixed:
      isFixed = true
      for poison in poisons.indices { poisons[poison].isOver = true }
    case .locks(let locks): self.locks = locks
    case .rows(let write): rows.absorb(write)
    case .lostResults(let steps): lostResults = steps
    case .changedSteps(let steps): changedSteps = steps
    case .reached(let work, let checkpoint):
      progress.set(checkpoint, of: work)
    case .decided(let work, let decision):
      progress.add(decision, of: work)
    case .forgotten(let work):
      progress.forget(work)
    case .tickDue(let tick):
      if !dueTicks.contains(tick) { dueTicks.append(tick) }
    case .tickDone(let root):
      dueTicks.removeAll { $0.root == root }
    }
  }
}

extension NodeStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(applied)
    fingerprinter.feed(appliedOutside)
    fingerprinter.feed(versions)
    fingerprinter.feed(progress)
    fingerprinter.feed(outbox)
    if uncommittedOutput > 0 { fingerprinter.feed(uncommittedOutput) }
    fingerprinter.feed(poisons)
    fingerprinter.feed(dueTicks)
    fingerprinter.feed(offsets)
    fingerprinter.feed(checkpoints)
    if !locks.isEmpty { fingerprinter.feed(locks) }
    if !rows.isEmpty { fingerprinter.feed(rows) }
    if !changedSteps.isEmpty { fingerprinter.feed(changedSteps) }
    for step in lostResults { fingerprinter.feed(~step.fingerprint) }
    if isFixed { fingerprinter.feed(isFixed) }
  }
}

extension Poison: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(step)
    fingerprinter.feed(triggersBefore)
    fingerprinter.feed(passed)
    fingerprinter.feed(root)
    fingerprinter.feed(items)
    if isOver { fingerprinter.feed(isOver) }
  }
}

extension NodeWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .applied(let key):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(key)
    case .expired(let key):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(key)
    case .transaction(let keys, let rows, let messages):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(keys)
      fingerprinter.feed(rows)
      fingerprinter.feed(messages)
    case .prepared(let messages): fingerprinter.feed(13 | UInt64(messages) << 8)
    case .resolved(let isCommitted): fingerprinter.feed(isCommitted ? 14 : 15 as UInt64)
    case .locks(let locks): fingerprinter.feed(locks.reduce(16) { $0 &+ $1.fingerprint })
    case .rows(let write): fingerprinter.feed(numbers: 18, then: write)
    case .changedSteps(let steps): fingerprinter.feed(steps.reduce(17) { $0 &+ $1.fingerprint })
    case .lostResults(let steps): fingerprinter.feed(steps.reduce(20) { $0 &+ $1.fingerprint })
    case .fixed: fingerprinter.feed(19 as UInt64)
    case .relayed(let message):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(message)
    case .poisons(let poisons):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(poisons)
    case .checkpoint(let keys, let rows, let messages, let offsets):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(keys)
      fingerprinter.feed(rows)
      fingerprinter.feed(messages)
      fingerprinter.feed(offsets)
    case .versioned(let row):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(row)
    case .reached(let work, let checkpoint):
      fingerprinter.feed(12 as UInt64)
      fingerprinter.feed(work)
      fingerprinter.feed(checkpoint)
    case .decided(let work, let decision):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(work)
      fingerprinter.feed(decision)
    case .forgotten(let work):
      fingerprinter.feed(9 as UInt64)
      fingerprinter.feed(work)
    case .tickDue(let tick):
      fingerprinter.feed(10 as UInt64)
      fingerprinter.feed(tick)
    case .tickDone(let root):
      fingerprinter.feed(11 as UInt64)
      fingerprinter.feed(root)
    }
  }
}

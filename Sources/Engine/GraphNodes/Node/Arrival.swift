import MachineContract
import Primitives
import ProgressGraph

/// A trigger that reached a node, and what the node owes for it.
struct Arrival: Equatable, Sendable {
  /// What only stream jobs, externals, durable nodes and ordered consumers need.
  struct Details: Equatable {
    let origin: RecordPosition?
    let blackBox: Unit.BlackBox?
    let memory: StartMemory
    var isStored = false
    var group: UInt64?
    var isCopy = false
  }

  // The fields are ordered to need little padding.

  var work: WorkUnit
  /// Names it while it waits in a line that is measured or has a `max_wait`; else 0.
  var ticket: UInt32 = 0
  /// What deduplication goes by: the business key of the request, else the id of the trigger.
  var identity: UInt64
  /// At most one until it is admitted.
  var waiters: SmallList<Unit.Waiter>
  @Rare var batch: Batch?
  @Rare private var details: Details?
  var lease: Unit.Lease?
  /// True when it comes from a compensation.
  let isCompensation: Bool
  let event: NameID?
  /// From the engine or a durable caller: its result is remembered.
  let isInvocation: Bool
  /// Who asked for a reply to the message.
  var replyTo: ReplyAddress?
  @Narrow var attempt: Int

  @inline(__always)
  init(
    work: WorkUnit, identity: UInt64, event: NameID? = nil, isCompensation: Bool = false, attempt: Int = 1,
    waiters: SmallList<Unit.Waiter> = SmallList(), lease: Unit.Lease? = nil, origin: RecordPosition? = nil,
    blackBox: Unit.BlackBox? = nil, isInvocation: Bool = false, replyTo: ReplyAddress? = nil,
    memory: StartMemory = .forever
  ) {
    (self.work, self.identity, self.waiters, self.lease) = (work, identity, waiters, lease)
    (self.isCompensation, self.event, self.isInvocation, self.replyTo) = (isCompensation, event, isInvocation, replyTo)
    self.attempt = attempt
    if case (nil, nil, .forever) = (origin, blackBox, memory) { return }
    _details = Rare(wrappedValue: Details(origin: origin, blackBox: blackBox, memory: memory))
  }

  /// Where its record lies; only of a stream job.
  var origin: RecordPosition? { details?.origin }
  var blackBox: Unit.BlackBox? { @inline(__always) get { details?.blackBox } }
  /// How long an earlier run of this identity keeps it from starting one.
  var memory: StartMemory { details?.memory ?? .forever }
  /// True for a start that an engine keeps through a crash. Its `identity` is that of its run.
  var isStored: Bool { details?.isStored ?? false }
  /// As `Delivery.group`.
  var group: UInt64? { @inline(__always) get { details?.group } }
  /// True for a delivery of an ordered channel that the instance already had when it came.
  var isCopy: Bool { details?.isCopy ?? false }
  var isInBatch: Bool { _batch.exists }

  /// True for what can be refused: a request, or a trigger of the load. Records and timers have to wait.
  var isRequest: Bool {
    guard lease == nil, !isInBatch else { return false }
    if case .tick = RootNumber(work.root), work.trigger == work.root { return false }
    return true
  }

  mutating func join(group: UInt64, isCopy: Bool) {
    details = Details(origin: origin, blackBox: blackBox, memory: memory, group: group, isCopy: isCopy)
  }

  mutating func markAsStored() {
    details = Details(origin: origin, blackBox: blackBox, memory: .forever, isStored: true)
  }
}

extension Arrival: Indexed {
  enum Column: Int, CaseIterable { case invocation, lease, batch }

  func key(_ column: Column) -> UInt64? {
    switch column {
    case .invocation: isInvocation ? work.trigger : nil
    case .lease: lease?.number
    case .batch: isInBatch ? 0 : nil
    }
  }
}

extension Unit.BlackBox: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(effect)
    fingerprinter.feed(step)
    fingerprinter.feed(key)
    fingerprinter.feed(countedKey)
  }
}

extension Arrival: Fingerprintable {
  /// Left out: `attempt`, which is only told to observers.
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(work)
    fingerprinter.feed(identity)
    fingerprinter.feed(event)
    let stored: UInt64 = (isStored ? 8 : 0) | (isCopy ? 16 : 0)
    fingerprinter.feed(UInt64(isCompensation ? 1 : 0) | (isInvocation ? 2 : 0) | (memory == .forever ? 0 : 4) | stored)
    if let batch { fingerprinter.feed(batch) }
    fingerprinter.feed(blackBox)
    fingerprinter.feed(waiters.first?.machine)
    fingerprinter.feed(waiters.first.map { $0.request &+ UInt64($0.retry) })
    fingerprinter.feed(lease?.channel)
    fingerprinter.feed(lease?.number)
    fingerprinter.feed(replyTo)
    fingerprinter.feed(origin)
  }
}

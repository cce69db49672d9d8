import MachineContract
package import Primitives
import ProgressGraph
package import Properties

/// Measures the slots and the queue of one node, over all its instances.
package struct NodeMeter: Sendable {
  private struct Instance {
    var level = (busy: 0, waiting: 0)
    /// The time at which each waiting request joined the node's queue, by the id of its queue entry.
    var waitingSince = SerialTable<SimInstant>()
  }

  private var instances: [Instance]
  private(set) var busy: Gauge
  package private(set) var line: Gauge
  private(set) var waits = Histogram()
  var (ended, inVain) = (0, 0)
  package var refusals = Refusals()

  init(instances: Int, under load: Load) {
    self.instances = Array(repeating: Instance(), count: instances)
    (busy, line) = (Gauge(for: load), Gauge(for: load))
  }

  @inline(never)
  mutating func set(_ instance: Int, busy held: Int, waiting: Int, at now: SimInstant) {
    let former = exchange(&instances[instance].level, with: (held, waiting))
    busy.set(busy.level + held - former.busy, at: now)
    if waiting > 0 || line.level > 0 { line.set(line.level + waiting - former.waiting, at: now) }
  }

  @inline(never)
  mutating func join(_ instance: Int, ticket: UInt32, at now: SimInstant) {
    instances[instance].waitingSince.set(now, forKey: UInt64(ticket))
  }

  @inline(never)
  mutating func leave(_ instance: Int, ticket: UInt32, at now: SimInstant) {
    guard let since = instances[instance].waitingSince.removeValue(forKey: UInt64(ticket)), since < now else { return }
    waits.add(now - since)
  }

  mutating func crash(_ instance: Int, at now: SimInstant) {
    set(instance, busy: 0, waiting: 0, at: now)
    instances[instance] = Instance()
  }
}

/// Measures the backlog of one channel: the records that wait at its broker, or for a slot of a consumer.
package struct ChannelMeter: Sendable {
  private var backlog = Backlog(stored: 0)
  private var queued: QueuedRecords
  /// The time at which each record was stored, from the first unfinished record to the last.
  private var storedAt = Deque<SimInstant>()
  package private(set) var line: Gauge
  private(set) var oldest = SimDuration.zero
  /// The last time at which the channel had no waiting records, as of this meter's last update.
  package private(set) var emptyAt = SimInstant.start
  /// The longest time with a nonempty backlog since the last fault. `overdueAt` is the step when it passed `limit`.
  private(set) var undrained = SimDuration.zero
  package private(set) var overdueAt: Int?
  package let limit: SimDuration?
  var ended = 0
  package var refusals = Refusals()

  init(drains limit: SimDuration?, isTopic: Bool, under load: Load) {
    (self.limit, line) = (limit, Gauge(for: load))
    queued = QueuedRecords(isTopic: isTopic)
  }

  var stored: Int { backlog.stored }
  /// The broker and the consumer both know of a prefetched record.
  private var waiting: Int { backlog.waiting + max(0, queued.count - backlog.prefetched) }

  @inline(never)
  mutating func set(_ new: Backlog, at now: RunStep, afterwards: SimInstant) {
    catchUp(to: now, afterwards: afterwards)
    for _ in 0..<max(0, new.stored - stored) { storedAt.append(now.time) }
    while storedAt.count > new.stored - new.unfinished { storedAt.remove(at: 0) }
    backlog = new
    line.set(waiting, at: now.time)
  }

  @inline(never)
  mutating func updateQueued(at now: RunStep, afterwards: SimInstant, _ change: (inout QueuedRecords) -> Void) {
    catchUp(to: now, afterwards: afterwards)
    change(&queued)
    line.set(waiting, at: now.time)
  }

  func isQueued(at machine: MachineID) -> Bool { queued.hasRecords(at: machine) }

  /// When the present backlog began; `now` if there is none.
  func backlogStart(at now: SimInstant) -> SimInstant { waiting > 0 ? emptyAt : now }

  /// Extends the backlog that a record was part of to the start of its work.
  ///
  /// A record on its way, or behind others of its batch, is not in `line`: under steady traffic there always is one, so
  /// no channel would ever drain.
  mutating func beginWork(on record: HandedRecord, at now: RunStep, afterwards: SimInstant) {
    oldest = max(oldest, now.time - record.handedAt)
    noteBacklog(since: max(record.backlogStart, afterwards), at: now)
  }

  mutating func catchUp(to now: RunStep, afterwards: SimInstant) {
    guard waiting > 0 else {
      emptyAt = now.time
      return
    }
    // The storage time may be unknown: a log that lost acknowledgements brings back records already forgotten here.
    if let since = storedAt.suffix(stored - backlog.oldest).first { oldest = max(oldest, now.time - since) }
    if let since = queued.earliest { oldest = max(oldest, now.time - since) }
    noteBacklog(since: max(emptyAt, afterwards), at: now)
  }

  private mutating func noteBacklog(since start: SimInstant, at now: RunStep) {
    undrained = max(undrained, now.time - start)
    if undrained > limit ?? .forever { overdueAt = overdueAt ?? now.number }
  }

  mutating func judgeAnew() { (undrained, overdueAt) = (.zero, nil) }
}

/// A delivered record whose work has not begun.
struct HandedRecord: Sendable {
  let channel: ChannelID
  let handedAt: SimInstant
  let backlogStart: SimInstant
}

package struct Refusals: Sendable {
  package private(set) var count = 0
  private var last = SimInstant.start

  mutating func add(at now: SimInstant) { (count, last) = (count + 1, now) }

  func isRecent(at now: SimInstant) -> Bool { count > 0 && now - last < .seconds(1) }
}

/// Counts the attempts of one call.
struct CallMeter: Sendable {
  /// For each report period: the number of calls that the caller wanted to make, and of attempts actually sent.
  private(set) var counts: [(meant: Int, sent: Int)] = []
  var (cached, shortCircuited) = (0, 0)
  var waited = SimDuration.zero

  mutating func add(meant: Int, sent: Int, in period: Int) {
    while counts.count <= period { counts.append((0, 0)) }
    counts[period] = (counts[period].meant + meant, counts[period].sent + sent)
  }
}

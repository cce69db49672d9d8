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

/// Measures the backlog of one channel.
package struct ChannelMeter: Sendable {
  private var backlog = Backlog(stored: 0)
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

  init(drains limit: SimDuration?, under load: Load) { (self.limit, line) = (limit, Gauge(for: load)) }

  var stored: Int { backlog.stored }

  @inline(never)
  mutating func set(_ new: Backlog, at now: RunStep, afterwards: SimInstant) {
    catchUp(to: now, afterwards: afterwards)
    for _ in 0..<max(0, new.stored - stored) { storedAt.append(now.time) }
    while storedAt.count > new.stored - new.unfinished { storedAt.remove(at: 0) }
    line.set(new.waiting, at: now.time)
    backlog = new
  }

  mutating func catchUp(to now: RunStep, afterwards: SimInstant) {
    guard backlog.waiting > 0 else {
      emptyAt = now.time
      return
    }
    // The storage time may be unknown: a log that lost acknowledgements brings back records already forgotten here.
    if let since = storedAt.suffix(stored - backlog.oldest).first { oldest = max(oldest, now.time - since) }
    undrained = max(undrained, now.time - max(emptyAt, afterwards))
    if undrained > limit ?? .forever { overdueAt = overdueAt ?? now.number }
  }

  mutating func judgeAnew() { (undrained, overdueAt) = (.zero, nil) }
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

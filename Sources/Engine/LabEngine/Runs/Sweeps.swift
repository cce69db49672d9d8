package import GraphNodes
package import MachineContract
package import Primitives
import ProgressGraph

/// Decides how long the timers that read or scan rows keep firing
/// (Sources/Engine/GraphNodes/README.md#drivers-repeat-the-timers).
///
/// A firing that changes nothing and meets no failure would be repeated exactly, so a timer fires again only after a
/// change or a failure. Its budget is renewed by news, of which a run has a finite amount.
package struct Sweeps: Sendable {
  private struct Timer: Sendable {
    let poller: Poller
    var matches = 0
    var hasChanges = false
    /// Firings left while other work is under way, and further ones for when the run is at rest.
    var budget = Sweeps.budget
    var reserve = Sweeps.budget
    var firings = 0

    var handler: HandlerID { poller.handler }
    var isUseful: Bool { hasChanges && (poller.scans == nil || matches > 0) }
    var isDue: Bool { isUseful && budget > 0 }
  }

  private struct Row: Sendable {
    var state = RowState.missing
    var age = SimDuration.zero
  }

  private static let budget = 3

  private let deployment: Deployment
  private var timers: [Timer]
  private var rows = LookupTable<UInt64, Row>()
  /// By the value of a field: a hash of the states of its rows.
  private var combinations = LookupTable<UInt64, UInt64>()
  /// Combinations of states, ages and effects.
  private var seen = KeySet()
  /// For how many of `SharedRows.memories` the scans have waited since the last news.
  private var waits = 0

  /// Nil without any of these timers.
  package init?(_ pollers: [Poller], in deployment: Deployment) {
    timers = pollers.map { Timer(poller: $0) }
    guard !timers.isEmpty else { return nil }
    self.deployment = deployment
  }

  // MARK: Asking

  /// The timers that should fire at their next regular time.
  var due: [HandlerID] { timers.filter(\.isDue).map { $0.handler } }

  /// - Parameter scheduled: by handler, how many of its firings are planned.
  func hasDue(beyond scheduled: [Int]) -> Bool {
    timers.contains { $0.isDue && $0.firings >= scheduled[$0.handler.index] }
  }

  /// The timers that should fire once nothing else is left to do.
  package var dueAtRest: [HandlerID] { timers.filter { $0.isUseful && $0.budget + $0.reserve > 0 }.map { $0.handler } }

  package func firings(of handler: HandlerID) -> Int { timers.first { $0.handler == handler }?.firings ?? 0 }

  // MARK: Observing

  package static func reads(_ observation: WorkObservation) -> Bool {
    switch observation {
    case .row(let event): event.outcome == .wrote
    case .rowUpdated, .effect, .due, .missed, .failed, .strandFailed, .callFailed, .timedOut, .chose, .control,
      .secondStart:
      true
    case .arrived, .accepted, .began, .performed, .ended, .replayed, .finished, .checkpointed, .checkpointStored,
      .outputAborted, .rewound, .aborted, .suspended, .retrying, .attached, .compensating, .waiting, .signalled,
      .signalTaken, .deduplicated, .outdated, .read, .lock, .called, .answered, .replied, .replyIgnored, .stored,
      .storedAgain, .delivered, .leaseExpired, .acknowledged, .parked, .passedOver, .client, .dropped, .expired,
      .started,
      .recovery:
      false
    }
  }

  /// - Returns: true if the observation is news.
  @discardableResult
  package mutating func observe(_ observation: WorkObservation) -> Bool {
    guard Self.reads(observation) else { return false }
    var isNews = false
    if case .due(let firing) = observation {
      return spend(firing, hasRun: true)
    } else if case .missed(let firing) = observation {
      return spend(firing, hasRun: false)
    } else if case .row(let event) = observation, let row = deployment[event.step].row?.declared {
      isNews = update(row, for: event.unit.lineage, to: Row(state: RowState(raw: event.state)))
    } else if case .rowUpdated(let change) = observation {
      let state = change.isExpiry ? deployment.graph.rows[change.row].initial : RowState(raw: change.state)
      isNews = update(change.row, for: change.lineage, to: Row(state: state, age: change.age))
    } else if case .effect(let effect) = observation {
      isNews = seen.insert(
        Self.owner(effect.unit.root).fingerprint ^ effect.step.fingerprint ^ effect.unit.items.positions.raw)
    }
    for timer in timers.indices { timers[timer].hasChanges = true }
    if isNews { renew() }
    return isNews
  }

  /// Something has happened that no observation shows, such as the end of a fault.
  package mutating func renew() {
    waits = 0
    for timer in timers.indices {
      (timers[timer].hasChanges, timers[timer].budget, timers[timer].reserve) = (true, Self.budget, Self.budget)
    }
  }

  /// Renews the scans, and returns how long the next key or breaker takes to expire. Nil once all have.
  mutating func outwaitMemory() -> SimDuration? {
    guard waits < deployment.sharedRows.memories.count else { return nil }
    waits += 1
    for timer in timers.indices where timers[timer].poller.leadsToScan {
      (timers[timer].hasChanges, timers[timer].reserve) = (true, Self.budget)
    }
    return deployment.sharedRows.memories[waits - 1]
  }

  private mutating func spend(_ firing: TimerFiring, hasRun: Bool) -> Bool {
    guard let timer = timers.firstIndex(where: { $0.handler == firing.handler }) else { return false }
    if timers[timer].budget > 0 {
      timers[timer].budget -= 1
    } else {
      timers[timer].reserve = max(0, timers[timer].reserve - 1)
    }
    timers[timer].hasChanges = !hasRun
    timers[timer].firings += 1
    return false
  }

  /// Returns true if the rows of this value have never been like this.
  private mutating func update(_ position: Int, for lineage: Lineage, to row: Row) -> Bool {
    let declared = deployment.graph.rows[position]
    let former = rows.updateValue(row, forKey: deployment.rowKey(declared.name, by: declared.field, for: lineage))
    for timer in timers.indices {
      for scan in timers[timer].poller.scans ?? [] where scan.declared == position {
        func count(_ row: Row?) -> Int {
          row.map { $0.state != .missing && scan.accepts($0.state, age: $0.age) } == true ? 1 : 0
        }
        timers[timer].matches += count(row) - count(former)
      }
    }
    func hash(_ row: Row?) -> UInt64 {
      guard let row else { return 0 }
      // A counter that runs away is no news.
      let value = declared.bounded(row.state).raw
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(numbers: position, Int(value), Int(row.age.microseconds))
      return fingerprinter.value
    }
    let value = deployment.value(of: declared.field, for: lineage).root
    let combination = combinations.update(value, default: 0) {
      $0 = $0 &+ hash(row) &- hash(former)
      return $0
    }
    return seen.insert(combination ^ Self.owner(value).fingerprint)
  }

  /// All firings of a timer count as one, or each would be news.
  private static func owner(_ root: UInt64) -> UInt64 {
    if case .tick(let handler, _) = RootNumber(root) { RootNumber.tick(handler, 0).root } else { root }
  }
}

extension Sweeps: Fingerprintable, Equatable {
  /// `combinations` stands for the rows.
  package func feed(into fingerprinter: inout Fingerprinter) {
    for timer in timers {
      fingerprinter.feed(numbers: timer.matches, timer.hasChanges ? 1 : 0, timer.budget, timer.reserve, timer.firings)
    }
    fingerprinter.feed(seen)
    fingerprinter.feed(waits)
    for value in combinations.keys { fingerprinter.feed(combinations[value]) }
  }

  package static func == (left: Sweeps, right: Sweeps) -> Bool { left.fingerprint == right.fingerprint }
}

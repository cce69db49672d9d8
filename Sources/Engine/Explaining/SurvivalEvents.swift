import MachineContract
import Primitives
import ProgressGraph
import Results

/// What an event has done to carry a request through its run.
public enum SurvivalRole: Hashable, Sendable {
  /// A send whose message a channel keeps, or the start of a journal.
  case kept
  /// A write that is committed together with the message of this later send.
  case outbox(send: Int)
  /// The message stays in its channel between these two events. The second is a delivery.
  case waiting(since: Int, until: Int)
  case redelivery(last: Int)
  case retry(isInVain: Bool)
  /// An effect whose time matters: the first after the work has started again, or the last.
  case resumption
  /// An event that speaks for itself.
  case plain
}

/// Picks the events that say what kept one request's work, where it waited, and what started it again.
struct SurvivalEvents {
  typealias Link = CausalChain.Link

  /// The request that the faults hit first, or else the slowest.
  let root: UInt64?
  private let trace: [TraceEvent]
  /// The events of that request, ascending.
  private let own: [Int]
  private let faults: [Int]
  private let subject: String?

  /// A shorter pause is ordinary latency.
  private static let shortestWait = SimDuration.milliseconds(500)

  /// - Parameter subject: the effect or node whose protection matters most.
  init(in trace: [TraceEvent], about subject: String?, request: UInt64?) {
    self.trace = trace
    self.subject = subject
    faults = trace.indices.filter { trace[$0].kind == .fault }
    let interrupted = Set(faults.flatMap { trace[$0].links.interrupted })
    let guarded = trace.first { $0.preventsRepeat && $0.object == subject }
    let hit =
      trace.first { $0.links.work.map(interrupted.contains) == true }
      ?? trace.dropFirst(faults.first ?? 0).first { $0.root != nil && $0.isDetour }
    let root = request ?? guarded?.root ?? hit?.root ?? Self.slowest(in: trace)
    self.root = root
    own = trace.indices.filter { root != nil && trace[$0].root == root }
  }

  private static func slowest(in trace: [TraceEvent]) -> UInt64? {
    func length(_ events: [Int]) -> SimDuration { trace[events[events.count - 1]].time - trace[events[0]].time }
    let requests = trace.indices.filter { trace[$0].root != nil }.grouped { trace[$0].root }
    return requests.max { length($0) < length($1) }.flatMap { trace[$0[0]].root }
  }

  var links: [Link] {
    // Where a sweep has started the work again, the redelivery before it has achieved nothing.
    let sweep = sweep
    let restarts = rowReset + (sweep.isEmpty ? redelivery : sweep) + retries + journal + server + outbox
    let guards = guards
    let turns = (restarts + guards + setbacks).reduce(into: [Link]()) { kept, link in
      if !kept.contains(where: { $0.position == link.position && $0.role == link.role }) { kept.append(link) }
    }
    guard let last = turns.map({ $0.position }).max() else { return progress }
    let isTold = !sweep.isEmpty || guards.contains { trace[$0.position].object == subject }
    guard !isTold else { return turns }
    // Without a later effect, the last one shows how far the work had come.
    let effects = own.filter { trace[$0].changesState && !trace[$0].isRepeat }
    guard let effect = effects.first(where: { $0 > last }) ?? effects.last,
      !turns.contains(where: { $0.position == effect })
    else { return turns }
    return turns + [link(effect, .resumption, rank: effect > last ? .essential : .context)]
  }

  private func link(_ position: Int, _ role: SurvivalRole, count: Int = 1, rank: Link.Rank = .essential) -> Link {
    Link(position: position, role: .survival(role), count: count, rank: rank)
  }

  private func time(from first: Int, to last: Int) -> SimDuration { trace[last].time - trace[first].time }

  // MARK: What keeps work and starts it again

  /// The message that waited longest for its last delivery.
  private var redelivery: [Link] {
    let sends = own.filter { trace[$0].isOne(of: .sent, .published, .storedInvocation) }
    let sendOfMessage = Dictionary(sends.map { (trace[$0].links.message, $0) }) { first, _ in first }
    let messages = own.filter { trace[$0].isOne(of: .delivered) }
      .grouped { [trace[$0].links.work, trace[$0].links.message] }
      .map { deliveries in
        let start = min(sendOfMessage[trace[deliveries[0]].links.message] ?? .max, deliveries[0])
        return (start: start, deliveries: deliveries, wait: time(from: start, to: deliveries[deliveries.count - 1]))
      }
    let delayed = messages.filter { $0.deliveries.count > 1 || $0.wait >= Self.shortestWait }
    guard let (start, deliveries, wait) = delayed.max(by: { $0.wait < $1.wait }), let last = deliveries.last else {
      return []
    }
    let next = deliveries.dropFirst().first ?? last
    var found = start < deliveries[0] ? [link(start, .kept, rank: .cause)] : []
    if wait >= Self.shortestWait {
      let fault = max(start, faults.last { $0 < next } ?? 0)
      // What a crash takes back is told before the wait.
      let losses = trace[(fault + 1)...].prefix { $0.resetsRow && $0.step == trace[fault].step }
      found.append(link(fault + losses.count, .waiting(since: start, until: last)))
    }
    return found + [link(next, deliveries.count > 1 ? .redelivery(last: last) : .plain, count: deliveries.count - 1)]
  }

  private var retries: [Link] {
    own.filter { trace[$0].isOne(of: .retrying) }.grouped { trace[$0].site }.suffix(2).map { series in
      let last = series[series.count - 1]
      let failsAgain = own.contains {
        $0 > last && trace[$0].isOne(of: .gaveUp, .failed, .suspended, .blockFailed)
          && trace[$0].site == trace[last].site
      }
      return link(series[0], .retry(isInVain: failsAgain), count: series.count, rank: .cause)
    }
  }

  /// The journal of a run that crashed or had to retry, and the restart after which that run goes on.
  private var journal: [Link] {
    for start in own where trace[start].isOne(of: .journaled) {
      guard let work = trace[start].links.work else { continue }
      let later = own.filter { $0 > start && trace[$0].links.work == work && !trace[$0].isAboutRecord }
      if let crash = faults.first(where: { $0 > start && trace[$0].links.interrupted.contains(work) }),
        let next = later.first(where: { $0 > crash })
      {
        if later.contains(where: { trace[$0].isOne(of: .abandoned) }) { return [link(start, .kept)] }
        let restart = trace.end(ofFault: crash).flatMap { $0 < next ? Link(position: $0) : nil }
        return [link(start, .kept), restart ?? link(next, .plain)]
      }
      if later.contains(where: { trace[$0].isOne(of: .retrying, .compensating) }) {
        return [link(start, .kept, rank: .cause)]
      }
    }
    return []
  }

  /// The first start, signal and timer that an engine's server has kept for its worker.
  private var server: [Link] {
    let stored = own.filter { position in
      let event = trace[position]
      return event.isOne(of: .serverStoredStart) || event.isOne(of: .receivedSignal) && event.detail == .byServer
    }
    let timers = trace.indices.filter {
      trace[$0].isOne(of: .serverStoredTimer) && trace[$0].cause.map(own.contains) == true
    }
    return (stored + timers).grouped { trace[$0].verb.tag }.map { link($0[0], .kept) }
  }

  /// A message that leaves long after the attempt that wrote it has ended.
  private var outbox: [Link] {
    for send in own where trace[send].isOne(of: .sent, .published) {
      let event = trace[send]
      let earlier = own.lazy.filter { $0 < send && trace[$0].place == event.place }
      guard let write = earlier.last(where: { !trace[$0].isOne(of: .replied, .acknowledged) }),
        trace[write].isOne(of: .wrote, .movedRow), time(from: write, to: send) >= Self.shortestWait,
        faults.contains(where: { $0 < send })
      else { continue }
      return [link(write, .outbox(send: send)), link(send, .resumption)]
    }
    return []
  }

  /// The first write of the request that is rolled back or forgotten before the request ends.
  private var rowReset: [Link] {
    let writes = own.filter { trace[$0].writesRow }
    for reset in 0..<(own.last ?? 0) where trace[reset].resetsRow {
      guard let write = writes.last(where: { $0 < reset && trace[$0].isAbout(sameAs: trace[reset]) }) else { continue }
      return [Link(position: write), Link(position: reset)]
    }
    return []
  }

  /// The state in which the request has left a row, the scan that picks that row up, and its last state.
  private var sweep: [Link] {
    guard let fault = faults.first else { return [] }
    for start in own where start > fault && trace[start].isOne(of: .began) {
      // The work on a selected row begins in the step of its scan, unless it has to wait.
      let sameStep = (0..<start).reversed().prefix { trace[$0].step == trace[start].step }
      let candidates = Array(sameStep) + [trace[start].cause].compactMap { $0 }
      guard let scan = candidates.first(where: { trace[$0].isOne(of: .scanned) }) else { continue }
      let writes = own.filter { trace[$0].changesState && trace[$0].subject == trace[scan].subject }
      return [writes.last { $0 < scan }, scan, writes.last { $0 > scan }].compactMap { $0.map { Link(position: $0) } }
    }
    return []
  }

  // MARK: What makes a repeat safe, and what goes wrong on the way

  /// One repeat that is turned away, with the effect that it would have doubled.
  private var guards: [Link] {
    let all = own.filter { trace[$0].preventsRepeat }
    func original(of skip: Int) -> Int? {
      let event = trace[skip]
      return trace[..<skip].lastIndex {
        $0.changesState && $0.subject == event.subject && ($0.root == event.root || $0.key == event.key)
      }
    }
    let chosen =
      all.first { trace[$0].object == subject }
      ?? all.first { original(of: $0).map { trace[$0].isOne(of: .did) } == true } ?? all.last
    guard let chosen else { return [] }
    return [link(chosen, .plain)] + (original(of: chosen).map { [Link(position: $0, rank: .cause)] } ?? [])
  }

  private var setbacks: [Link] {
    // The link of a poison stands for its failures.
    let failure = own.first {
      trace[$0].isOne(of: .gaveUp, .failed, .branchFailed, .timedOut, .shed, .blockFailed, .deadlinePassed)
    }
    .flatMap { trace[$0].detail == .failure(.poisoned) ? nil : $0 }
    let others = own.filter {
      trace[$0].isRepeat && (subject == nil || trace[$0].object == subject)
        || trace[$0].isOne(
          of: .compensating, .parked, .discarded, .expired, .suspended, .redriven, .resumedRun, .rerun, .stopped,
          .shortCircuited, .timerMissed, .caught, .deadlinePassed, .blockRestarted, .joinedRun, .refusedAsBusy,
          .replacedRun, .skippedRecord, .skippedUnprocessed, .requeued, .abandoned)
    }
    let rollback = trace.firstIndex { $0.isOne(of: .rewound) }
    let election = faults.first.flatMap { fault in
      trace[fault...].firstIndex { $0.isOne(of: .becameLeader) && $0.place == trace[fault].place }
    }
    let plain = others.grouped { trace[$0].verb.tag }.map { $0[0] } + [rollback, election].compactMap { $0 }
    return plain.filter { $0 != failure }.map { link($0, .plain, rank: .cause) }
      + (failure.map { [Link(position: $0, rank: .cause)] } ?? [])
  }

  /// Of a request that nothing has turned from its path: its start, the end of a fault that it outlasts, its effects.
  private var progress: [Link] {
    guard let first = own.first, let last = own.last else { return [] }
    let end = faults.first.flatMap(trace.end(ofFault:)).flatMap { $0 < last ? link($0, .plain) : nil }
    var steps = own.filter { trace[$0].changesState }
    if steps.isEmpty { steps = own.filter { trace[$0].isOne(of: .called) } }
    let effects = steps.grouped { trace[$0].site }.map { $0[0] }.filter { $0 != first }
    return [link(first, .plain, rank: .cause)] + [end].compactMap { $0 }
      + effects.map { position in
        let isMessage = trace[position].isOne(of: .sent, .published)
        return position == effects.last
          ? link(position, .resumption) : Link(position: position, rank: isMessage ? .standingEffect : .context)
      }
  }
}

extension TraceEvent {
  fileprivate var preventsRepeat: Bool {
    isOne(
      of: .deduplicated, .attached, .replayed, .skipped, .outdated, .writeRefused, .blockedOnRow, .unserializable,
      .deadlocked)
  }

  /// True if work fails here, is repeated, or is turned away.
  fileprivate var isDetour: Bool {
    kind == .failure || isRepeat || preventsRepeat || isOne(of: .retrying, .leaseExpired)
  }
}

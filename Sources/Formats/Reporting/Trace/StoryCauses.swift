import CouplingAnalysis
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Stepping

/// Selects the events that caused the damage to one request.
struct StoryCauses {
  let damage: Damage
  /// The position in the trace of the event that is the damage; nil if the damage is that something never happens.
  let end: Int?
  let request: RequestTrace
  /// The faults without which the damage does not occur; empty if that is not known.
  let decisive: [TraceEvent]

  /// The causes, those that a story needs most first.
  var ranked: [StoryBeat] {
    let reaction: [StoryBeat] =
      switch damage.code {
      case .dup, .diverge, .ooo, .stale, .state: repetition + expiredLock
      case .saga: secondRun ?? surrender
      case .lost, .stuck, .parked, .partial, .orphan: surrender
      case .overload: overload
      }
    let faults = StoryFaults(in: request, before: end, decisive: decisive)
      .beats(noticedAt: reaction.map(\.position), mustExist: !reaction.isEmpty || !isByDesign)
    var (positions, texts): (Set<Int>, Set<String>) = ([], [])
    let all: [[StoryBeat]] = [Array(faults.prefix(1)), recovery, reaction, Array(faults.dropFirst()), background]
    return all.joined().filter {
      texts.insert($0.line.text).inserted && positions.insert($0.position).inserted
    }
  }

  /// True if two different steps of the design have the same effect, which takes no fault.
  private var isByDesign: Bool {
    guard damage.code == .dup, let end, let rival = damage.rival(of: end, in: request) else { return false }
    return request[rival].site != request[end].site
  }

  /// The chance that the request got in the recovery, if only that showed the damage.
  private var recovery: [StoryBeat] {
    guard damage.account?.recovery != nil else { return [] }
    if let retry = request.positions(of: .redriven, .resumedRun, .rerun).first {
      let action = request[retry].verb == .redriven ? "redrives" : request[retry].verb == .rerun ? "reruns" : "resumes"
      return [request.beat(retry, "the fault ends; an operator \(action) \(request.name)")]
    }
    return request.all.firstIndex { $0.verb == .recoveryBegan }.map { [request.beat($0, "the fault ends")] } ?? []
  }

  private var expiredLock: [StoryBeat] {
    request.positions(of: .lockExpired).filter { $0 < end ?? 0 }.prefix(1).map {
      request.beat($0, "the lock of \(shortName(request[$0].node)) expires")
    }
  }

  // MARK: Work that is repeated

  /// The retry, redelivery or restart that led to the damage, and the failure that it answered.
  private var repetition: [StoryBeat] {
    guard let end, request[end].root == request.root else { return [] }
    let rival = damage.rival(of: end, in: request).flatMap { request[$0].root == request.root ? $0 : nil }
    let shared = Set(rival.map(request.chain) ?? [])
    let own = request.chain(to: end).filter { !shared.contains($0) }
    if let again = own.first(where: repeatsWork) { return beats(repeating: again) }
    // A replay after a restart has no recorded cause, but then the same step has run twice.
    guard let rival, request[rival].site == request[end].site,
      !own.contains(where: { request[$0].verb == .duplicated })
    else { return [] }
    if let again = request.own.last(where: { $0 > rival && $0 < end && repeatsWork($0) }) {
      return beats(repeating: again)
    }
    let restart = (rival..<end).last {
      request[$0].verb == .rewound || request[$0].verb == .restarted && request[$0].place == request[end].place
    }
    return restart.map { [request.restart(at: $0)] } ?? []
  }

  private func repeatsWork(_ position: Int) -> Bool {
    let event = request[position]
    return event.verb == .retrying || event.verb == .storedAgain || event.verb == .delivered && event.count > 1
  }

  private func beats(repeating position: Int) -> [StoryBeat] {
    let event = request[position]
    if event.verb == .storedAgain {
      return [request.beat(position, "the send times out; its retry is stored again")]
    }
    if event.verb == .retrying { return request.retry(at: position) }
    return [request.redelivery(at: position)] + failure(ofAttemptBefore: position)
  }

  /// Why the consumer did not acknowledge the delivery before this one, if the trace shows it.
  private func failure(ofAttemptBefore redelivery: Int) -> [StoryBeat] {
    let consumer = request[redelivery].object
    if let failed = request.positions(of: .failed, where: { $0.node == consumer }).last(where: { $0 < redelivery }) {
      return [request.failure(at: request.origin(of: failed))]
    }
    let began = request.positions(of: .began) { $0.node == consumer }.last { $0 < redelivery }
    guard let began, !request.all[began..<redelivery].contains(where: { $0.kind == .fault }),
      request.effects.contains(where: { $0 > redelivery && request[$0].isOfAttempt(of: request[began]) })
    else { return [] }
    return [request.beat(began, "\(shortName(consumer)) works longer than the lease")]
  }

  // MARK: Work that ends too early, or never

  /// The failure that stopped the work, and why nothing took the work up again.
  private var surrender: [StoryBeat] {
    let isBefore = { (position: Int) in end.map { position <= $0 } ?? true }
    // A group of effects names no consumer, so the one that failed last counts.
    let failing = damage.code == .saga ? request.positions(of: .failed).last.map { request[$0].node } : nil
    let atChannel = request.positions(of: .delivered) { $0.count > 1 && (damage.concerns($0) || $0.object == failing) }
      .filter(isBefore)
    if let first = atChannel.first {
      let last = atChannel.last { request[$0].isAbout(request[first]) } ?? first
      let consumer = request[first].object
      let isOver = request.positions(of: .acknowledged, .parked, .discarded, .expired).contains {
        $0 > first && [request[$0].node, request[$0].object].contains(consumer)
      }
      let times = !isOver && last > first ? .max : request[last].count - 1
      return [request.redelivery(at: first, times: times)] + failure(ofAttemptBefore: first)
    }
    let failures = request.positions(of: .gaveUp, .failed, .shed, .timedOut).filter(isBefore)
    let inSubject = failures.filter { request[$0].node == damage.worker }
    guard let last = inSubject.last ?? failures.last else { return silentLoss + blocked }
    let origin = request.origin(of: last)
    // A caller further up may have retried the failed work, so the last one to give up tells why it stays undone.
    let calls = request.positions(of: .gaveUp).filter(isBefore)
    let outermost = calls.last { damage.code != .orphan || request[$0].node == damage.worker }
    return [request.failure(at: origin)] + (outermost.map { [request.giveUp(at: $0, after: origin)] } ?? [])
      + silentLoss
  }

  /// A durable node that runs twice for the request, where one run compensates and another does not. Both use the same
  /// keys, so the compensation undoes the effects of both.
  private var secondRun: [StoryBeat]? {
    guard let undoing = request.positions(of: .compensating).last else { return nil }
    func handler(of event: TraceEvent) -> String? {
      request.positions(of: .began) { $0.isOfAttempt(of: event) }.first.map { request[$0].object }
    }
    let own = handler(of: request[undoing])
    func isHere(_ event: TraceEvent) -> Bool { event.place == request[undoing].place && handler(of: event) == own }
    let runs = request.positions(of: .journaled, where: isHere)
    // Without a repeat, the design itself calls the handler twice.
    guard runs.count > request.positions(of: .compensating, where: isHere).count,
      let again = request.own.first(where: { $0 < runs[1] && (repeatsWork($0) || request[$0].verb == .duplicated) })
    else { return nil }
    let node = shortName(request[undoing].node)
    return [
      request.beat(runs[1], "\(node) starts a second run for the same request"),
      request.beat(undoing, "one run fails and undoes the work of the other"),
    ] + (repeatsWork(again) ? beats(repeating: again) : [])
  }

  /// A record that is never delivered, because its channel keeps redelivering another.
  private var blocked: [StoryBeat] {
    guard damage.code == .stuck, request.positions(of: .delivered, where: damage.concerns).isEmpty else { return [] }
    let other = request.all.firstIndex { $0.verb == .delivered && $0.count > 1 && $0.node == damage.subject }
    return other.map { [request.beat($0, "an earlier message blocks \(shortName(damage.subject))")] } ?? []
  }

  /// What lets work disappear without an error.
  private var silentLoss: [StoryBeat] {
    guard damage.code != .orphan else { return [] }
    let said = request.positions(of: .discarded, .expired, .passedOver, .timerMissed, .stopped, .declined).prefix(1)
    var beats = said.filter { $0 != end }.map(request.plain)
    let acknowledged = request.positions(of: .acknowledged) { damage.concerns($0) }.first
    if let acknowledged, [.lost, .partial, .saga].contains(damage.code), isEarly(acknowledged) {
      beats.append(request.beat(acknowledged, "\(shortName(request[acknowledged].node)) acknowledges before the work"))
    }
    let reason = damage.account?.reason
    if reason == .notAwaited,
      let call = request.positions(of: .called, where: { request.target(of: $0) == damage.subject }).last
    {
      beats.append(
        request.beat(call, "\(shortName(request[call].node)) calls \(shortName(damage.subject)), without waiting"))
    }
    if reason == .repliedEarly, let reply = request.positions(of: .replied, where: damage.concerns).first {
      beats.append(request.beat(reply, "\(shortName(damage.subject)) replies ok before the work"))
    }
    if reason == .lockHeld { beats += request.positions(of: .locked).suffix(1).map(request.plain) }
    return beats
  }

  private func isEarly(_ acknowledgement: Int) -> Bool {
    let event = request[acknowledgement]
    if let graph = request.graph, let node = graph.node(named: event.node) {
      return graph[node].acknowledgement.isEarly
    }
    return request.positions(of: .began) { $0.place == event.place }.allSatisfy { $0 > acknowledgement }
  }

  // MARK: Overload

  private var overload: [StoryBeat] {
    let retry = request.positions(of: .retrying).first.map(request.retry)
    let failure = request.positions(of: .gaveUp, .shed).first.map { [request.failure(at: request.origin(of: $0))] }
    let recovery = request.all.lastIndex { $0.kind == .recovery }
    return (retry ?? failure ?? [])
      + (recovery.map { [request.beat($0, "the fault is over at \((request[$0].time - .start).rounded)")] } ?? [])
  }

  // MARK: Earlier work

  /// The earlier work that makes the last event a damage: the first of two effects, or the effects that stay.
  private var background: [StoryBeat] {
    if damage.account?.row != nil { return transitions }
    switch damage.code {
    case .state: return transitions
    case .dup, .diverge, .ooo, .stale:
      guard let end else { return [] }
      let rival = damage.rival(of: end, in: request).map { position in
        let isOther = request[position].root != request.root
        let owner = (damage.code == .ooo ? "the newer " : "") + request.name(of: request[position].root)
        return request.beat(position, request.action(at: position) + (isOther ? " for \(owner)" : ""))
      }
      return (rival.map { [$0] } ?? []) + (damage.code == .ooo ? overtaken : reads(before: end))
    case .partial, .saga, .orphan:
      let signal = damage.account?.reason == .signalUnused
      let done = signal ? request.positions(of: .tookSignal, .timedOut) : damage.standing(in: request)
      return done.suffix(1).map { signal ? request.plain($0) : request.beat($0, request.action(at: $0)) }
    case .lost, .stuck, .parked, .overload: return []
    }
  }

  /// The last writes to the row, by any request, and the effects that an implication names.
  private var transitions: [StoryBeat] {
    let names = AnomalySubject.names(in: damage.subject)
    let all = request.all[..<(end ?? request.all.count)]
    let own = request.own.last { request[$0].verb == .movedRow }.map { request[$0].key }
    return all.indices.filter { position in
      let event = all[position]
      guard event.isEffect || event.verb == .movedRow, names.contains(event.object) else { return false }
      return event.root == request.root || event.key == own
    }.suffix(3).reversed().map { request.beat($0, request.action(at: $0)) }
  }

  private var overtaken: [StoryBeat] {
    request.positions(of: .started).prefix(1).map { request.beat($0, "\(request.name) starts first") }
  }

  /// In a race, what each attempt read before it acted.
  private func reads(before end: Int) -> [StoryBeat] {
    guard let race = Race(in: request.all, about: [damage.subject]) else { return [] }
    let reads = race.lines.filter { $0.position < end && [.foundRow, .missedRow].contains($0.event.verb) }
    guard reads.contains(where: { $0.event.root == request.root }) else { return [] }
    return race.attempts.indices.compactMap { column in
      guard let read = reads.last(where: { $0.column == column }) else { return nil }
      let attempt = race.attempts[column]
      let others = race.attempts.indices.filter { $0 != column }.map { race.attempts[$0] }
      let which =
        others.allSatisfy { $0.trigger != attempt.trigger }
        ? attempt.trigger : attempt.number.map { "attempt \($0)" } ?? attempt.handler ?? "attempt 1"
      let result = read.event.verb == .foundRow ? "reads" : "finds no"
      return request.beat(
        read.position, "\(shortName(read.event.node)) \(result) \(shortName(read.event.object)) (\(shortName(which)))")
    }
  }
}

extension SimDuration {
  /// To the millisecond.
  var rounded: String { SimDuration.milliseconds(microseconds / 1_000).written }
}

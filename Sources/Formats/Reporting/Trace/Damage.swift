import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// The anomaly that a story explains: which request it hit, where the trace shows it, and what to call it.
struct Damage {
  let code: AnomalyCode
  let subject: String
  let account: AnomalyAccount?

  /// The effects of an `all_or_none` or `exclusive` group; otherwise the subject alone.
  private var names: [String] { subject.split(separator: ", ").map(String.init) }
  var worker: String { account?.worker ?? subject }

  /// True for an event at the subject or its worker, or about one of them.
  func concerns(_ event: TraceEvent) -> Bool {
    if let worker = account?.worker, event.verb == .delivered { return event.object == worker }
    return [subject, worker].contains(event.node) || event.object == subject
  }

  // MARK: In the trace

  /// The request that suffers the damage.
  ///
  /// - Parameter key: its name, or the value of one of its fields; may be empty.
  func request(in trace: [TraceEvent], key: String) -> UInt64? {
    let shown = trace.indices.filter { isShown(at: $0, in: trace) }
    let named = key.isEmpty ? nil : trace.first { $0.key == key && $0.namesRequest }?.root
    // For these codes the key may be a value that several requests share, so the event decides.
    if [.dup, .ooo, .state].contains(code), let event = (shown.first { trace[$0].key == key } ?? shown.first) {
      return trace[event].root
    }
    if let root = named ?? shown.first.flatMap({ trace[$0].root }) { return root }
    let troubled = trace.indices.filter { [.failure, .fault].contains(trace[$0].kind) && trace.request(at: $0) != nil }
    if let last = troubled.last(where: { concerns(trace[$0]) }) ?? troubled.last {
      return trace.request(at: code == .overload ? troubled[0] : last)
    }
    let fault = trace.firstIndex { $0.kind == .fault }
    let hit = fault.flatMap { fault in trace[..<fault].last { $0.lane == trace[fault].lane && $0.root != nil } }
    return (hit ?? trace.first { $0.root != nil })?.root
  }

  /// True for an event that is by itself a damage of this kind.
  private func isShown(at position: Int, in trace: [TraceEvent]) -> Bool {
    let event = trace[position]
    switch code {
    case .dup: if case .repeated = event.detail { return event.object == subject } else { return false }
    case .parked: return [.parked, .suspended].contains(event.verb) && concerns(event)
    case .stale: return [.overwrote, .readTable].contains(event.verb) && event.object == subject
    case .ooo: return event.isEffect && event.object == subject && newer(than: position, in: trace) != nil
    case .state:
      return event.verb == .movedRow && event.object == account?.row
        && account?.state.map { .state($0) } == event.detail
    case .diverge, .lost, .orphan, .overload, .partial, .saga, .stuck: return false
    }
  }

  private func newer(than position: Int, in trace: [TraceEvent]) -> Int? {
    let event = trace[position]
    return trace[..<position].lastIndex { $0.root ?? 0 > event.root ?? 0 && $0.isEffect && $0.subject == event.subject }
  }

  /// The event that is the damage; nil if the damage is that something never happens.
  func position(in request: RequestTrace) -> Int? {
    guard code == .diverge else { return request.own.first { isShown(at: $0, in: request.all) } }
    let effects = request.effects.filter { names.contains(request[$0].object) }
    let choices = request.positions(of: .chose) { $0.node == subject || names.contains($0.object) }
    return (effects + choices).first { rival(of: $0, in: request) != nil }
  }

  /// The earlier event with which the damage conflicts: the same effect, a newer write or the other branch.
  func rival(of position: Int, in request: RequestTrace) -> Int? {
    if code == .ooo { return newer(than: position, in: request.all) }
    let event = request[position]
    func conflicts(_ other: TraceEvent) -> Bool {
      if event.verb == .chose {
        return other.verb == .chose && other.site == event.site && other.subject != event.subject
      }
      guard other.isEffect else { return false }
      if code == .diverge { return names.contains(other.object) && other.subject != event.subject }
      // A stale write follows its own write in the same step.
      return other.subject == event.subject && (code == .dup || other.step < event.step && other.key == event.key)
    }
    let own = code == .stale ? nil : request.own.last { $0 < position && conflicts(request[$0]) }
    return own ?? (event.verb == .chose ? nil : request.all[..<position].lastIndex(where: conflicts))
  }

  /// The effects that stay although the work failed.
  func standing(in request: RequestTrace) -> [Int] {
    let first = request.effects.filter { request[$0].kind == .effect }
    if let effects = account?.effects, !effects.isEmpty { return first.filter { effects.contains(request[$0].object) } }
    if code == .orphan {
      let callee = first.filter { request[$0].node == account?.other }
      return callee.isEmpty ? first.filter { request[$0].node != subject } : callee
    }
    let own = first.filter { request[$0].node == subject || names.contains(request[$0].object) }
    return own.isEmpty ? first : own
  }

  // MARK: Wording

  private var short: String { enumerated(names.map(shortName), limit: 3) }

  private func isChannel(in request: RequestTrace) -> Bool {
    if case .channel = request.place(named: subject) { true } else { false }
  }

  func title(in request: RequestTrace) -> String {
    let reason = reason(in: request)
    if let row = account?.row.map(shortName), let state = account?.state.map(shortName) {
      return code == .stuck ? "Why is \(row) stuck in \(state)?" : "Why did \(row) become \(state)?"
    }
    switch code {
    case .state: return "Why do \(short) disagree?"
    case .dup:
      if reason == .sentTwice { return "Why did \(short) get the message twice?" }
      return "Why was \(short) \(reason == .calledTwice ? "called" : "done") twice?"
    case .lost:
      if [.requestFailed, .requestTimedOut].contains(reason) { return "Why did \(request.name) fail?" }
      return isChannel(in: request) ? "Why was a message in \(short) lost?" : "Why was the work of \(short) lost?"
    case .stuck: return isChannel(in: request) ? "Why is a message stuck in \(short)?" : "Why is \(short) stuck?"
    case .parked: return isChannel(in: request) ? "Why was a message of \(short) parked?" : "Why did \(short) pause?"
    case .partial, .saga: return names.count > 1 ? "Why are \(short) half done?" : "Why did \(short) stop halfway?"
    case .ooo: return "Why was \(short) done out of order?"
    case .orphan:
      return reason == .signalUnused ? "Why did \(short) ignore a signal?" : "Why did \(short) fail with work done?"
    case .diverge:
      return names.count > 1 ? "Why did \(short) not exclude each other?" : "Why did \(short) decide twice?"
    case .stale: return reason == .staleRead ? "Why was \(short) stale?" : "Why was a write to \(short) lost?"
    case .overload:
      return isChannel(in: request) ? "Why does \(short) not drain?" : "Why is \(short) not served in time?"
    }
  }

  /// The checker's reason or, without it, the most general one that the trace supports.
  private func reason(in request: RequestTrace) -> AnomalyReason {
    if let account { return account.reason }
    let isChannel = isChannel(in: request)
    if code == .dup, isChannel { return .sentTwice }
    if code == .orphan, request.positions(of: .gaveUp, where: concerns).isEmpty { return .signalUnused }
    if code == .stale, !request.positions(of: .overwrote, where: concerns).isEmpty { return .staleWrite }
    return AnomalyReason(code, isChannel: isChannel, isNode: names.count <= 1)
  }

  func line(at position: Int?, in request: RequestTrace) -> Story.Line {
    let event = position.map { request[$0] }
    let last = code == .overload ? request.all.last : request.own.last.map { request[$0] }
    let place =
      event?.place ?? request.place(named: worker) ?? standing(in: request).last.flatMap { request[$0].place }
    return Story.Line(
      text: text(at: position, in: request), step: (event ?? last)?.step ?? 0, place: place, kind: .anomaly)
  }

  private func text(at position: Int?, in request: RequestTrace) -> String {
    let (name, node) = (request.name, shortName(position.map { request[$0].node } ?? worker))
    let consumer = account?.worker.map(shortName) ?? "its consumer"
    let action = position.map(request.action)
    let (row, state) = (shortName(account?.row ?? subject), shortName(account?.state ?? "a wrong state"))
    let (condition, consequence) = (shortName(account?.other ?? subject), shortName(account?.expected ?? "the rest"))
    return switch reason(in: request) {
    case .repeated, .sentTwice, .calledTwice:
      action.map { "\($0) again\(keyRemark(at: position, in: request))" } ?? twice
    case .differentKeys: action.map { "\($0) again (no shared key)" } ?? twice
    case .repeatedForValue: action.map { "\($0) again, for \(name)" } ?? twice
    case .recordGone: "\(name) is gone from \(short), unprocessed"
    case .outputLost: "the output of \(consumer) never reaches \(short)"
    case .unconfirmed: "the message of \(consumer) never reaches \(short)"
    case .rowStuck: "\(row) stays in \(state)"
    case .rowCycles: "\(row) returns to \(state) forever"
    case .parkedAgain: "\(name) is parked again, with no fault"
    case .outOfRange: "\(row) becomes \(state), outside its range"
    case .consequenceMissing: "\(condition) holds without \(consequence)"
    case .contradiction: "\(condition) and \(consequence) both hold"
    case .journalLost: "the journal of \(short) loses \(name)"
    case .timerLost, .repliedEarly, .notAwaited, .unfinished: "\(short) never does the work of \(name)"
    case .keyShared, .runShared: "\(node) skips \(name): its key was used before"
    case .requestFailed, .requestTimedOut: "\(name) fails and its work is never done"
    case .abandoned, .skipped, .omitted, .swallowed: "\(short) never completes \(name)"
    case .notRiddenOut: "\(name) was accepted, and \(account?.result?.predicate ?? "is not done")"
    case .recordKept: "\(name) stays in \(short) forever"
    case .notAcknowledged: "\(consumer) never acknowledges \(name) in time"
    case .triggerKept, .waiting, .endless: account?.waits.last.map(wait) ?? "\(short) never finishes \(name)"
    case .lockHeld: "\(short) never releases its lock"
    case .deadLetter: "\(short) parks \(name) as a dead letter"
    case .suspended: "\(short) has no attempt left and pauses"
    case .partlyDone, .restSkipped, .groupSplit, .runAborted: halfDone(in: request)
    case .overwritten: "the older \(name) overwrites \(short)"
    case .storedOutOfOrder: "\(short) stores the older \(name) last"
    case .parkedBehind: "\(name) is parked, and newer work passes it"
    case .callFailed, .replyIgnored: "\(short) sees a failure, but \(stays(in: request))"
    case .signalUnused: "\(short) gets \(account?.other.map(shortName) ?? "a signal") with no wait for it"
    case .decidedTwice, .bothExclusive: action.map { "\($0) as well" } ?? "both branches of \(short) take effect"
    case .staleRead: "\(node) reads a stale \(short) (max_age)"
    case .staleWrite: "\(node) overwrites \(short) for \(name)"
    case .overloaded: isChannel(in: request) ? "the backlog of \(short) stays" : "\(short) is still not served in time"
    }
  }

  private var twice: String { "\(short) is done twice" }

  private func keyRemark(at position: Int?, in request: RequestTrace) -> String {
    guard let event = position.map({ request[$0] }) else { return "" }
    if case .repeated(_, isKeyForgotten: true) = event.detail { return " (key forgotten)" }
    // The call of an external node without steps is its own effect, and the key is then the caller's.
    guard [.did, .wrote].contains(event.verb), let step = request.step(of: event), step.verb.key == nil,
      !request.positions(of: .called).contains(where: { request.call(of: request[$0])?.key != nil })
    else { return "" }
    return " (no key)"
  }

  private func stays(in request: RequestTrace) -> String {
    standing(in: request).last.map { "\(shortName(request[$0].object)) is done" } ?? "the work is done"
  }

  private func halfDone(in request: RequestTrace) -> String {
    let done = standing(in: request).map { request[$0].object }.withoutRepeats
    let kept = enumerated(done.map(shortName), limit: 2) + (done.count == 1 ? " stays" : " stay")
    let missing = names.count > 1 ? names.filter { !done.contains($0) } : skipped(in: request)
    guard !done.isEmpty else { return "\(short) is left half done" }
    guard !missing.isEmpty else { return "\(kept), and the rest is never done" }
    return "\(kept) without \(enumerated(missing.map(shortName), limit: 2))"
  }

  /// The unconditional effects of the failed handler that the request never had.
  private func skipped(in request: RequestTrace) -> [String] {
    let last = standing(in: request).last { request[$0].node == subject }
    guard let graph = request.graph, let handler = last.flatMap({ request.step(of: request[$0]) })?.handler
    else { return [] }
    let reached = Set(request.effects.compactMap { request[$0].site })
    return graph[handler].steps.filter { id in
      !reached.contains(id) && graph[id].when == nil
        && (graph[id].effect != nil || graph[id].verb.output != nil)
    }.map { graph[$0].label }
  }

  private func wait(_ wait: AnomalyAccount.Wait) -> String {
    let (waiter, target) = (shortName(wait.waiter), shortName(wait.target))
    if account?.cycleStart != nil { return "\(waiter) and \(target) are in a deadlock" }
    return switch wait.kind {
    case .retry: "\(waiter) never gets past \(target)"
    case .start: "\(waiter) never starts the work"
    case .reply, .signal, .confirmation: "\(waiter) waits forever for \(target)"
    }
  }
}

extension TraceEvent {
  var isEffect: Bool { [.wrote, .did, .sent, .published].contains(verb) }
}

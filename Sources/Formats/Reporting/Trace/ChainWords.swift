import Explaining
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Results
import Text

/// The words for the links of one `CausalChain`. It selects nothing.
struct ChainWords {
  let chain: CausalChain
  let graph: Graph?
  /// True if the links belong to several requests, and so have to name them.
  let namesRequests: Bool
  /// The only client, where no trace is at hand to show what a name such as `web-1` stands for.
  private let unnamedClient: String?

  private var trace: [TraceEvent] { chain.trace }

  init(_ chain: CausalChain, graph: Graph?, standsAlone: Bool = false) {
    self.chain = chain
    self.graph = graph
    let clients = standsAlone ? chain.trace.filter { $0.isOne(of: .started) }.map(\.node).withoutRepeats : []
    unnamedClient = clients.count == 1 ? clients[0] : nil
    namesRequests = chain.links.map { chain.trace[$0.position] }.contains {
      ![nil, chain.root].contains($0.root) && $0.verb != .scanned
    }
  }

  func line(_ link: CausalChain.Link) -> Story.Line {
    let event = trace[link.position]
    let node = shortName(event.node)
    var line = Story.Line(
      text: "", step: event.step, place: event.place, site: event.site,
      kind: event.kind == .anomaly ? .failure : event.kind)
    switch link.role {
    case .event:
      let aboutRow = rowAccess(at: link.position) ?? rowReset(event)
      let aboutWork = lostSend(at: link.position) ?? decision(event) ?? failure(at: link.position)
      line.text = repetition(link) ?? aboutRow ?? aboutWork ?? clipped(event.sentence, to: 90)
      if event.verb == .delivered { line.kind = .timer }
    case .fault(let fault):
      line.text = text(ofFault: fault, shownBy: event, isShared: link.count > 1)
      line.kind = .fault
      line.place =
        event.place ?? (event.message?.to ?? event.ends.last).flatMap(place(named:))
        ?? event.cause.flatMap { trace[$0].place }
    case .lastAttempt(let attempts):
      let error = event.cause.map { trace[$0].verb } == .repliedError ? "gets an error and " : ""
      line.text =
        attempts > 1
        ? "\(node) gives up on \(callee(of: event)) after \(attempts) attempts\(retries(of: event))"
        : "\(node) \(error)does not retry"
    case .ignoredError: line.text = "\(node) catches the error of \(callee(of: event)) and goes on"
    case .loop: line.text = "\(action(event)) in turn"
    case .slowAttempt: line.text = "\(node) works longer than the lease"
    case .blocker: line.text = "the message of \(name(of: event.root)) blocks \(node)"
    case .turn(let actions): line.text = TurnWords(words: self).text(of: event, followedBy: actions.map { trace[$0] })
    case .lateAnswer: line.text = "the person answers \(shortName(event.object)) too late"
    case .survival(let role): return SurvivalWords(words: self).line(link, as: role)
    }
    return line
  }

  func name(of root: UInt64?) -> String {
    guard let name = trace.name(ofRequest: root) else { return "the request" }
    guard let client = unnamedClient, name.hasPrefix(client + "-") else { return shortName(name) }
    return namesRequests ? "request " + name.dropFirst(client.count + 1) : "the request"
  }

  func place(named name: String) -> Edge.End? {
    let owner = name.withoutInstance
    return graph?.node(named: owner).map { .node($0) } ?? graph?.channel(named: owner).map { .channel($0) }
      ?? trace.firstPlace(ofOwner: owner)
  }

  /// The step of the design that an event is about; nil for steps that the deployment adds.
  func step(of event: TraceEvent) -> Step? {
    guard let graph, let site = event.site, site.index < graph.steps.count else { return nil }
    return graph[site]
  }

  func call(of event: TraceEvent) -> Call? { if case .call(let call)? = step(of: event)?.verb { call } else { nil } }

  /// An effect or a decision: `pay performs charge`.
  func action(_ event: TraceEvent) -> String {
    let node = worker(event)
    let object = shortName(event.object)
    if case .state(let state) = event.detail {
      return "\(node) sets \(object) to \(shortName(state))\(storage(of: event))"
    }
    if event.isOne(of: .movedRow, .stagedRow) { return "\(node) writes \(object)\(storage(of: event))" }
    if event.verb == .did, event.object == event.node { return "\(node) handles the call" }
    if let name = event.eventName, chain.members.contains(name) {
      return "\(node) \(event.verb == .sent ? "sends" : "publishes") \(shortName(name)) to \(object)"
    }
    // The label of a second call has a number that the file does not.
    if event.verb == .called {
      let handler = call(of: event).flatMap { graph?.title(of: $0.handler) }
      return "\(node) calls \(handler.map(shortName) ?? callee(of: event))"
    }
    let verbs: [TraceEvent.Verb: String] = [
      .wrote: "writes", .sent: "sends to", .published: "publishes to", .chose: "decides on",
    ]
    return "\(node) \(verbs[event.verb].map { "\($0) \(object)" } ?? performs(object))"
  }

  func awaited(by event: TraceEvent) -> String {
    if event.verb == .sleeping { return "its timer" }
    if event.verb == .retrying { return "its backoff to end" }
    return event.verb == .waiting ? "the signal \(shortName(event.object))" : callee(of: event)
  }

  // MARK: Events

  /// The node, with its handler if two of those race, or with its instance if the row is that instance's own.
  func worker(_ event: TraceEvent) -> String {
    if event.isRowInMemory { return shortName(event.actor) }
    func handler(_ event: TraceEvent) -> String {
      trace.first { $0.owner?.attempt == event.owner?.attempt && $0.isOne(of: .began) }?.object ?? ""
    }
    let own = event.attempt == nil ? "" : handler(event)
    let others = (chain.links.map(\.position) + [chain.end].compactMap(\.self)).map { trace[$0] }
    let hasRival =
      !own.isEmpty && others.contains { $0.place == event.place && $0.attempt != nil && handler($0) != own }
    return shortName(hasRival ? "\(event.node).\(own)" : event.node)
  }

  func callee(of event: TraceEvent) -> String { shortName(event.links.callee ?? event.object) }

  private func request(of event: TraceEvent) -> String { namesRequests ? " for \(name(of: event.root))" : "" }

  private func repetition(_ link: CausalChain.Link) -> String? {
    let event = trace[link.position]
    let node = shortName(event.node)
    if event.verb == .retrying {
      let isPassedOn = event.cause.map { trace[$0].verb } == .repliedError
      let verb = link.count == .max ? "keeps retrying" : "retries"
      let extent =
        trace[..<link.position].last { $0.site == event.site }?.verb == .blockFailed ? " the whole block" : ""
      return "\(node) \(isPassedOn ? "gets an error and " : "")\(verb)\(extent)\(retries(of: event))"
    }
    guard event.verb == .delivered else { return nil }
    let verb = link.count == .max ? "keeps redelivering" : "redelivers" + (link.count > 1 ? " \(link.count) times" : "")
    let earlier = trace[..<link.position].last { $0.lane == event.lane && $0.links == event.links }
    guard earlier?.verb == .leaseExpired else { return "\(node) \(verb) to \(shortName(event.object))" }
    var lease = "lease"
    if let graph, case .channel(let id) = event.place, graph[id].lease == graph[id].hold, graph[id].lease != .forever {
      lease = "\(graph[id].lease.written) lease"
    }
    return "the \(lease) expires and \(node) \(verb)"
  }

  private func rowAccess(at position: Int) -> String? {
    let event = trace[position]
    guard event.isOne(of: .foundRow, .missedRow, .writeRefused) else { return nil }
    let row = shortName(event.object)
    var finding =
      event.verb == .missedRow
      ? "finds no row in \(row)" : event.verb == .foundRow ? "reads \(row)" : "finds \(row) changed"
    if case .state(let state) = event.detail {
      finding = event.verb == .writeRefused ? "finds \(row): \(shortName(state))" : "reads \(row): \(shortName(state))"
    }
    if event.verb == .missedRow { finding += storage(of: event) }
    let stops = trace[(position + 1)...].first { $0.owner == event.owner }?.verb == .stopped
    let isSecond = chain.links.contains { link in
      let other = trace[link.position]
      return link.position < position && (other.verb, other.site, other.root) == (event.verb, event.site, event.root)
        && other.links.work == event.links.work
    }
    var result = stops ? ", and stops" : event.verb == .writeRefused ? ", and cannot write it" : ""
    if result.isEmpty, trace.isIdleRepeat(read: position) { result = ", and does nothing" }
    return "\(worker(event)) \(finding)\(request(of: event))\(isSecond ? " in a second attempt" : "")\(result)"
  }

  /// Nil if the loss of the message has a line of its own.
  private func lostSend(at position: Int) -> String? {
    let event = trace[position]
    guard event.verb == .sentUnconfirmed, trace.isNeverStored(position),
      !chain.links.contains(where: { trace[$0.position].message != nil })
    else { return nil }
    return "\(shortName(event.node)) sends to \(shortName(event.object)) without waiting, and it never arrives"
  }

  private func storage(of event: TraceEvent) -> String { event.isRowInMemory ? " in its memory" : "" }

  private func rowReset(_ event: TraceEvent) -> String? {
    guard event.resetsRow else { return nil }
    let row = shortName(event.object)
    let detail = shortName(TracePrinter.Parts(event, .current).detail)
    let phrases: [TraceEvent.Verb: String] = [
      .rowRolledBack: "\(row) was not committed, and goes back to \(detail)",
      .rowLost: "\(shortName(event.actor)) loses \(row) with its memory",
      .rowExpired: "\(row) expires after \(detail)",
      .windowClosed: "the \(detail) window has closed, so \(shortName(event.node)) forgets \(row)",
    ]
    return phrases[event.verb]
  }

  /// A write of a counter. Nil for other events.
  private func count(_ event: TraceEvent) -> String? {
    guard let value = event.counterValue else { return nil }
    guard trace.earlierCount(repeatedBy: event) != nil else { return action(event) + request(of: event) }
    return "\(worker(event)) counts the same work again\(request(of: event)), so \(shortName(event.object)) is \(value)"
  }

  private func decision(_ event: TraceEvent) -> String? {
    if event.isEffect || event.isOne(of: .movedRow, .stagedRow, .chose) {
      if let count = count(event) { return count }
      let isAgain = chain.links.map { trace[$0.position] }.contains {
        $0.step < event.step && ($0.verb, $0.site, $0.root) == (event.verb, event.site, event.root)
          && $0.count == event.count
      }
      return TurnWords.prefix(of: event) + action(event) + (isAgain ? " again" : "") + request(of: event)
    }
    if let answer = TurnWords(words: self).answer(event) { return answer + request(of: event) }
    let node = shortName(event.node)
    let object = shortName(event.object)
    if event.verb == .deduplicated, namesRequests {
      return "\(node) skips \(object)\(self.request(of: event)) as a repeat"
    }
    if event.verb == .discarded, event.detail == nil {
      return "\(node) drops the message\(self.request(of: event)) after its last delivery"
    }
    let request = name(of: event.root)
    let hasSecondRun = chain.links.map { trace[$0.position] }.contains {
      $0.verb == .journaled && $0.links.work == event.links.work
    }
    let phrases: [TraceEvent.Verb: String] = [
      .started: "\(request) starts first",
      .overwrote: "\(worker(event)) overwrites \(object)\(self.request(of: event))",
      .called: event.links.isLocal
        ? "\(node) starts a background task"
        : action(event) + (event.links.isEarly ? ", without waiting" : timeout(of: event)),
      .sentUnconfirmed: "\(node) sends to \(object), without waiting",
      .acknowledged: "\(node) acknowledges before the work",
      .replied: "\(node) replies ok before its work is done",
      .stopped: "\(node) stops early (\(object))",
      .lockExpired: "the lock of \(node) expires",
      .storedAgain: "the send is retried, and \(node) stores it again",
      .journaled: "\(node) starts a second run for the same request",
      .compensating: hasSecondRun
        ? "one run fails and undoes the work of the other" : "\(node) undoes its earlier steps",
      .restarted: "\(node) restarts and resumes the work",
      .rewound: "\(node) rolls back to its checkpoint",
      .scanned: "\(node) scans \(object) and selects the row",
      .skippedRecord: "\(node) catches the error\(self.request(of: event)), and does not retry the record",
      .skippedUnprocessed: "\(node) skips the rest of its poll, with \(request) (on_error: skip_rest)",
      .requeued: "\(object) shuts down, and puts its unfinished work back",
      .storedUncommitted: "\(node) hands out a record that is never committed (isolation: read_uncommitted)",
      .abandoned: "\(node) restarts without resuming its open run (on_restart: abandon)",
      .redriven: "an operator redrives \(request)",
      .resumedRun: "an operator resumes \(request)",
      .rerun: "an operator reruns \(request)",
    ]
    return phrases[event.verb]
  }

  private func failure(at position: Int) -> String? {
    let event = trace[position]
    guard case .failure(let reason) = event.detail else { return nil }
    let node = shortName(event.node)
    let target = callee(of: event)
    let isCall = event.verb == .gaveUp
    let step = event.object.isEmpty ? "" : " at \(shortName(event.object))"
    if reason == .terminal, let row = trace.row(leftStandingBy: position, among: chain.members) {
      return "\(node) fails\(step), and its tx rolls back the undo of \(shortName(row))"
    }
    return switch reason {
    case .timedOut: "\(node) times out" + (isCall ? " on \(target)" : step) + timeout(of: event)
    case .refused: isCall ? "\(target) refuses the call from \(node)" : "\(node) is refused\(step)"
    case .failed: isCall ? "\(node) gets an error from \(target)" : "\(node) fails\(step)"
    case .terminal where event.rollsBack: "\(node) fails\(step), so its tx is rolled back"
    case .terminal: "\(node) fails with a terminal error" + (step.isEmpty ? "" : " (\(shortName(event.object)))")
    case .cancelled: "\(node) fails\(step): its key was cancelled"
    case .poisoned: "\(node) always fails\(step) (poison)"
    case .killed: "\(node) exceeds its time limit"
    case .conflict where event.isRowInNode: "\(node) fails\(step): the guard refuses the write"
    case .conflict: "\(node) fails\(step): the database refuses it"
    case .busy: isCall ? "\(target) is busy, and refuses the call from \(node)" : "\(node) is refused\(step): busy"
    case .replaced: "newer work replaces the run of \(isCall ? target : node + step) (busy: replace)"
    case .mismatched: "\(node) fails\(step): the journal differs"
    }
  }

  private func timeout(of event: TraceEvent) -> String {
    if let call = call(of: event) { return call.timeout.finite.map { " (timeout: \($0.written))" } ?? " (no timeout)" }
    // Without the design, the time since the call is the timeout.
    guard let call = event.cause.map({ trace[$0] }), call.verb == .called, call.site == event.site,
      call.time < event.time
    else { return "" }
    return " after \((event.time - call.time).rounded)"
  }

  private func retries(of event: TraceEvent) -> String {
    guard let graph, let site = event.site, step(of: event) != nil, call(of: event)?.policy.byKind == nil
    else { return "" }
    switch graph.retry(of: site) {
    case .times(let count): return count > 0 ? " (retry: \(count))" : ""
    case .forever: return " (retry: forever)"
    }
  }

  // MARK: Faults

  /// - Parameter isShared: true if it hits several instances of a node.
  private func text(ofFault position: Int, shownBy event: TraceEvent, isShared: Bool) -> String {
    let fault = trace[position]
    let actor = if isShared, case .node = fault.place { shortName(fault.node) } else { machine(fault.actor) }
    let object = shortName(fault.object)
    let amount = TracePrinter.Parts(fault, .current).detail
    let duration = trace.end(ofFault: position).map { trace[$0].time - fault.time }
    let length = duration.flatMap { $0 > .zero ? " for \($0.rounded)" : nil } ?? ""
    if fault.verb == .severed {
      let ends = fault.ends.withoutRepeats.map(shortName)
      return "a partition separates \(ends.count == 1 ? "machines of " : "")\(enumerated(ends))\(length)"
    }
    if let message = fault.message {
      let noun = message.kind == .ack ? "the ack" : TracePrinter.current.noun(for: message)
      let route = "\(noun) from \(shortName(message.from.withoutInstance)) to \(shortName(message.to.withoutInstance))"
      return "\(route) is \(fault.verb == .delayed ? "\(amount) late" : fault.verb == .heldBack ? "overtaken" : "lost")"
    }
    let phrases: [TraceEvent.Verb: String] = [
      .crashed: "\(actor) \(fault.text)" + (duration ?? .zero > .seconds(1) ? " and is down\(length)" : ""),
      .paused: "\(actor) pauses\(length)",
      .refusing: "\(actor) is down\(length)",
      .slowed: "\(actor) is slow by \(amount)",
      .clockAhead: "the clock of \(actor) jumps by \(amount)",
      .poisoned:
        "\(shortName(fault.node)) always fails at \(object)\(event.root == nil ? "" : request(of: event)) (poison)",
      .resultLost: "\(object) takes effect, and \(actor) gets a timeout",
      .storingTwice: "\(actor) stores a record twice",
      .codeChanged: "a deploy changes \(object) in \(actor)",
      .duplicated: "the network duplicates \(message(sentAt: fault.cause))",
    ]
    return phrases[fault.verb] ?? "\(actor) \(fault.text)"
  }

  /// `replica 2 of mails` for `mails/log/2`.
  private func machine(_ name: String) -> String {
    let parts = name.split(separator: "/").map(String.init)
    return parts.count == 3 && parts[1] == "log" ? "replica \(parts[2]) of \(shortName(parts[0]))" : shortName(name)
  }

  private func message(sentAt position: Int?) -> String {
    guard let sent = position.map({ trace[$0] }) else { return "a message" }
    if sent.verb == .called { return "the call to \(callee(of: sent))" }
    return sent.verb == .delivered
      ? "the delivery to \(shortName(sent.object))" : "a message of \(shortName(sent.node))"
  }
}

/// A name from the design, cut to fit a line of a story.
func shortName(_ name: String) -> String { clipped(name, to: 32) }

/// Without the noun, a name such as `charged` reads as a second verb.
func performs(_ effect: String) -> String { "performs \(effect.hasSuffix("ed") ? "the effect " : "")\(effect)" }

extension SimDuration {
  /// To the millisecond.
  var rounded: String { SimDuration.milliseconds(microseconds / 1_000).written }
}

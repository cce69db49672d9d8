import GraphNodes
package import LabEngine
package import Primitives
package import ProgressGraph
import Simulation

/// Faults that outlast every deadline of the design (Sources/Engine/Searching/README.md#why-these-faults-are-enough).
/// The fault search runs each long fault first, and derives from that run which shorter durations are worth trying.
extension FaultMenu {
  /// A copy of the fault that lasts as long as the search allows; nil if the fault is already that long.
  func prolonged(_ short: FaultSite.Offer) -> FaultSite.Offer? {
    var length = longOutage
    switch short.fault.kind {
    case .pause(.node(let node), _): length = min(onPlatform(length, of: node), deployment.graph.longestStop(of: node))
    case .crash(.node(let node), _, _): length = min(length, deployment.graph.longestStop(of: node))
    case .message(.delay, .link(let from, let to)):
      length = [from, to].compactMap(\.node).reduce(length, onPlatform)
    case .crash, .pause, .down, .slow, .skew, .partition, .message, .poison, .lostResult, .deploy, .hold, .redrive:
      break
    }
    let usual = short.fault.kind.duration
    guard short.fault.kind.isFiniteOutage, length > usual else { return nil }
    var long = offer(short, lasting: length, variant: 1)
    long.isLong = true
    long.shortLength = usual
    // A message delay or replica crash changes nothing before its first deadline, so skip durations that short.
    if case .message = long.fault.kind { long.shortLength = .zero }
    if SearchedFault(long.fault) == .replicaCrash { long.shortLength = .zero }
    return long
  }

  /// A long pause in place of a crash. Retries pile up during the pause, and arrive after idempotency keys expire.
  func longPause(insteadOf crash: FaultSite.Offer) -> FaultSite.Offer? {
    guard forgetsKeys, case .crash(let target, _, .keep) = crash.fault.kind,
      SearchedFault(crash.fault) == .crash
    else { return nil }
    // Skip a crash of one instance if the node is simulated as one machine, where a single instance cannot pause.
    if crash.fault.instance != nil, let node = target.node, deployment.graph[node].machineCount == 1 { return nil }
    var short = crash
    short.fault.kind = .pause(target, for: .zero)
    var long = prolonged(short)
    long?.rank = crash.rank.with(.longPause, variant: 1)
    return long
  }

  /// A clock jump in place of a crash: the node's idempotency keys expire at once, and running work may be killed.
  func skew(insteadOf crash: FaultSite.Offer) -> FaultSite.Offer? {
    guard case .crash(.node(let node), _, _) = crash.fault.kind, crash.fault.instance == nil,
      deployment.graph[node].dedupWindow != nil, !deployment.graph[node].isManaged, !deployment.graph.isOnPlatform
    else { return nil }
    let skew = FaultKind.skew(node, by: longOutage, for: .seconds(10))
    return offer(skew, crash.fault.point, crash.fault.nth, crash.rank.with(.skew, variant: 2))
  }

  /// Shorter versions of a long fault, one for each duration that `run` (made with the long fault) shows to matter.
  package func variants(of long: FaultSite.Offer, after run: Execution) -> [FaultSite.Offer] {
    let injector = run.simulator.injector
    let length = long.fault.kind.duration
    guard long.isLong, let deadlines = run.deadlines, let start = injector.injectedAt(injector.count - 1)
    else { return [] }
    var lengths = deadlines.lengths(shorterThan: length, from: start)
    // Drop the shortest duration: it only uses up retries, which the search's ordinary short fault already tests.
    if !forgetsKeys, let short = long.shortLength, let first = lengths.first, short <= first { lengths.removeFirst() }
    let withinWindows = deadlines.lateSteps.compactMap(lengthWithinWindow).filter { $0 < length }
    if !withinWindows.isEmpty { lengths = (lengths + withinWindows).sorted().withoutRepeats }
    var offers = lengths.enumerated().map { offer(long, lasting: $1, variant: $0 + 2) }
    // If a slow node has spare slots, a compensation (`undo`) can run before its hanging attempts finish.
    if case .slow(let node, let delay, _) = long.fault.kind,
      deployment.graph[node].concurrency * deployment.graph[node].instances > 1
    {
      // An attempt killed by `max_runtime` cannot take effect late, so keep the injected delay below that limit.
      let delay = belowRuntime(delay, of: node)
      for length in deadlines.lengthsOfAllAttempts(shorterThan: length, from: start) {
        offers.append(offer(long, lasting: length, slowBy: delay, variant: offers.count + 2))
      }
    }
    return offers
  }

  /// An outage that ends shortly before the step's row expires, and leaves time to catch up.
  private func lengthWithinWindow(at step: StepID) -> SimDuration? {
    guard let row = deployment[step].row?.declared, let window = deployment.graph.rows[row].expires else { return nil }
    let tenth = SimDuration.milliseconds(window.microseconds / 10_000)
    return tenth > .zero ? .roundest(above: tenth * 7, below: tenth * 9) : nil
  }

  /// Versions of a long fault that last as long as they can while the judge still takes them for short. Between two
  /// deadlines the longest outage does the most damage, but a shorter one may have fewer excuses.
  ///
  /// - Parameters:
  ///   - tried: the shorter versions that have run.
  ///   - outages: `WorkJudge.longestShortOutage` of their runs, and of that of the long fault.
  func shortVariants(of long: FaultSite.Offer, besides tried: [FaultSite.Offer], outages: [SimDuration])
    -> [FaultSite.Offer]
  {
    guard long.isLong else { return [] }
    let longest = long.fault.kind.duration
    var divisor: Int64 = 1
    // The delay of a slow node adds to its outage.
    if case .slow = long.fault.kind { divisor = 2 }
    let known = tried.map(\.fault.kind.duration)
    let lengths = outages.map { SimDuration.milliseconds($0.microseconds / 1_000 / divisor) }.sorted().withoutRepeats
    return lengths.filter { $0 > .zero && $0 < longest && !known.contains($0) }.enumerated().map {
      offer(long, lasting: $1, variant: tried.count + $0 + 2)
    }
  }

  /// Versions of a fault at the lengths where the file's demands change: each `rides_out`, and the end of a short
  /// fault. Otherwise a longer fault that is excused or tolerated would stand for one that is not.
  func boundaryVariants(of base: FaultSite.Offer, besides tried: [FaultSite.Offer]) -> [FaultSite.Offer] {
    let expected = deployment.graph.expectations
    // A prolonged fault leaves these to its short version.
    guard base.fault.kind.isFiniteOutage, !base.isLong || base.shortLength ?? .zero == .zero else { return [] }
    var lengths = expected.ridesOut.filter { $0.concerns(base.fault.kind) }.map(\.length)
    if toleratesByFault { lengths.append(min(longOutage, longestStop(like: base), FaultCondition.longestShortFault)) }
    if case .pause(.node(let node), _) = base.fault.kind { lengths = lengths.map { onPlatform($0, of: node) } }
    let known = ([base] + tried).map(\.fault.kind.duration)
    return lengths.withoutRepeats.filter { !known.contains($0) }
      .enumerated().map { offer(base, lasting: $1, variant: tried.count + $0 + 2) }
  }

  private func longestStop(like offer: FaultSite.Offer) -> SimDuration {
    let kind = offer.fault.kind
    guard [.crash, .pause].contains(kind.keyword), let node = kind.targets.first?.node else { return .forever }
    return deployment.graph.longestStop(of: node)
  }

  /// The same fault with unlucky backoffs, if it is as long as a `rides_out` that covers it. The seed draws one
  /// length for each backoff, but a real outage meets many requests, and so the unlucky ones too.
  func withUnluckyBackoffs(_ offer: FaultSite.Offer) -> FaultSite.Offer? {
    let kind = offer.fault.kind
    guard hasJitteredLimit, !offer.fault.shortensBackoffs,
      deployment.graph.expectations.ridesOut.contains(where: { $0.length == kind.duration && $0.concerns(kind) })
    else { return nil }
    var unlucky = offer
    unlucky.fault.shortensBackoffs = true
    return self.offer(unlucky, lasting: kind.duration, variant: Rank.unluckyVariants + offer.rank.variant)
  }

  /// Slowness with a short delay is a long outage only by how long it lasts. So each such delay is also tried as a
  /// short fault, or `under: [long_outage]` would hide what it breaks.
  func briefSlowdowns(among tried: [FaultSite.Offer]) -> [FaultSite.Offer] {
    let limit = FaultCondition.longestShortFault
    let lasting = tried.map(\.fault.kind).filter { $0.keyword == .slow && $0.addedDelay < limit && $0.duration > limit }
    return lasting.map(\.addedDelay).withoutRepeats.enumerated().map {
      offer(tried[0], lasting: limit, slowBy: $1, variant: tried.count + $0 + 2)
    }
  }

  /// True if `rides_out` asks for outages of the place, even where the search has no other reason to try them.
  func mustRideOut(_ place: Edge.End) -> Bool {
    let graph = deployment.graph
    guard graph.expectations.ridesOut.contains(where: { $0.includes(place) }) else { return false }
    return switch place {
    case .node(let node): graph[node].kind != .client && !deployment.isTableJob(node)
    case .channel(let channel): channel != deployment.engine
    }
  }

  /// - Parameter variant: a number, from 1, that distinguishes versions of one fault with different durations.
  func offer(_ other: FaultSite.Offer, lasting length: SimDuration, slowBy delay: SimDuration? = nil, variant: Int)
    -> FaultSite.Offer
  {
    var offer = FaultSite.Offer(fault: other.fault, rank: other.rank)
    offer.fault.kind = other.fault.kind.lasting(length)
    if case .slow(let node, _, _) = offer.fault.kind {
      offer.fault.kind = .slow(node, by: delay ?? length, for: length)
    }
    offer.fault.text = texts.text(of: offer.fault)
    offer.rank.variant = variant
    return offer
  }

  /// The outages that can begin just before a message arrives: its link is cut, or its receiver is down or slow.
  ///
  /// - Parameter isFirst: true for the link's first message. Outages that begin at time zero already cover it.
  func outages(
    at instant: SimInstant, beforeMessage nth: Int, _ kind: MessageKind, of link: FaultWalk.Link, number: Int,
    isFirst: Bool
  ) -> [FaultSite.Offer] {
    var offers: [FaultSite.Offer] = []
    func add(_ kind: FaultKind, _ rank: Rank.Kind, place: Int = 0, isLong: Bool = true, short: SimDuration? = nil) {
      var offer = offer(kind, .at(instant), 1, Rank(rank, number, place, nth: nth))
      (offer.rank.variant, offer.isLong, offer.shortLength) = (1, isLong, short)
      offers.append(offer)
    }
    let hasBoundary = toleratesByFault || [link.from, link.to].contains { mustRideOut(end($0).place) }
    // An outage from the start that ends at a boundary may be over before the first message.
    let isNew = !isFirst || hasBoundary
    if isNew, canCut(link) {
      // `short: .zero` skips the shortest duration, because a short partition is the same as a dropped message.
      let cut = FaultKind.partition(end(link.from), end(link.to), oneWay: true, for: longOutage)
      add(cut, .partition, place: 2, short: toleratesByFault ? nil : .zero)
      // One way lets the opposite work through, such as an undo, and a crash would also stop a third party's work.
      let both = FaultKind.partition(end(link.to), end(link.from), oneWay: false, for: longOutage)
      add(both, .partition, place: 3, short: toleratesByFault ? nil : .zero)
    }
    if kind == .record || kind == .ack, case .channel(let channel) = end(link.to),
      !isFirst && losesStateWithTime(channel) || mustRideOut(.channel(channel))
    {
      add(.crash(.channel(channel), restart: longOutage, disk: .keep), .outage, place: 4)
    }
    guard kind.carriesWork, let node = end(link.to).node else { return offers }
    if isWorker[node.index] && isNew || mustRideOut(.node(node)) {
      add(.down(node, for: longOutage), .outage, place: 3)
    }
    guard isWorker[node.index], kind != .signal else { return offers }
    // Try two kinds of slow node: one on which work hangs, and one on which all work finishes too late.
    add(.slow(node, by: onPlatform(longOutage, of: node), for: longOutage), .slow, short: pause)
    add(.slow(node, by: onPlatform(pause, of: node), for: longOutage), .slow, place: 1, isLong: false)
    return offers
  }

  /// True if idempotency keys or records can expire while the channel's broker is down, rather than just be delayed.
  private func losesStateWithTime(_ channel: ChannelID) -> Bool {
    guard channel != deployment.engine, deployment.graph[channel].kind != .table else { return false }
    return forgetsKeys || deployment.graph[channel].hasRetentionDeadline
  }

  /// A clock jump that ends a `wait` step at once. Other timers need no jump: a delay also makes a timeout fire.
  func skew(inWait step: StepID, nth: Int) -> [FaultSite.Offer] {
    let node = deployment.graph[deployment.graph[step].handler].node
    guard isWorker[node.index], case .wait(let wait) = deployment.graph[step].verb,
      wait.limit ?? deployment.graph.timeLimit(ofWait: step) != nil
    else { return [] }
    let skew = FaultKind.skew(node, by: longOutage, for: .seconds(10))
    var offer = offer(skew, .during(.step(step)), nth, Rank(.skew, node.index, step.index, nth: nth))
    offer.rank.variant = 1
    return [offer]
  }
}

extension MessageKind {
  /// True for a kind of message that starts new work at its receiver, however late the message arrives.
  var carriesWork: Bool {
    switch self {
    case .request, .record, .delivery, .signal: true
    case .reply, .stored, .subscribe, .subscribed, .ack, .processed, .acked, .revoked, .nack, .log: false
    }
  }
}

extension FaultTarget {
  package var node: NodeID? { if case .node(let node) = self { node } else { nil } }
}

import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Simulation

/// Faults that outlast every deadline of the design (docs/semantics.md#why-these-faults-are-enough). The search derives
/// the relevant shorter ones from the run under each.
extension FaultMenu {
  /// The same fault at its maximum length; nil if that is no longer than the original.
  func prolonged(_ short: FaultSite.Offer) -> FaultSite.Offer? {
    var length = longOutage
    switch short.fault.kind {
    case .pause(.node(let node), _): length = onPlatform(length, of: node)
    case .message(.delay, .link(let from, let to)):
      length = [from, to].compactMap(\.node).reduce(length, onPlatform)
    case .crash, .pause, .down, .slow, .skew, .partition, .message, .poison, .deploy, .hold: break
    }
    guard let usual = short.fault.length, length > usual else { return nil }
    var long = offer(short, lasting: length, variant: 1)
    long.isLong = true
    long.shortLength = usual
    // A message or replica fault has no effect until it outlasts its first deadline.
    if case .message = long.fault.kind { long.shortLength = .zero }
    if SearchCoverage.Kind(of: long.fault) == .replicaCrash { long.shortLength = .zero }
    return long
  }

  /// A long pause at a crash's injection point. Retries pile up, and arrive after their idempotency key has expired.
  func longPause(insteadOf crash: FaultSite.Offer) -> FaultSite.Offer? {
    guard forgetsKeys, case .crash(let target, _, .keep) = crash.fault.kind,
      SearchCoverage.Kind(of: crash.fault) == .crash
    else { return nil }
    // A fault on one instance of a node that runs on a single machine can only be a crash.
    if crash.fault.instance != nil, let node = target.node, deployment.graph[node].machineCount == 1 { return nil }
    var short = crash
    short.fault.kind = .pause(target, for: .zero)
    var long = prolonged(short)
    long?.rank = crash.rank.with(.longPause, variant: 1)
    return long
  }

  /// A clock jump at a crash's injection point: the node's keys expire at once, and running work may be killed.
  func skew(insteadOf crash: FaultSite.Offer) -> FaultSite.Offer? {
    guard case .crash(.node(let node), _, _) = crash.fault.kind, crash.fault.instance == nil,
      deployment.graph[node].dedupWindow != nil, !deployment.graph.isOnPlatform
    else { return nil }
    let skew = FaultKind.skew(node, by: longOutage, for: .seconds(10))
    return offer(skew, crash.fault.point, crash.fault.nth, crash.rank.with(.skew, variant: 2))
  }

  /// The shorter variants of a long fault that its run shows to behave differently.
  func variants(of long: FaultSite.Offer, after run: Execution) -> [FaultSite.Offer] {
    let injector = run.simulator.injector
    guard long.isLong, let deadlines = run.deadlines, let length = long.fault.length,
      let start = injector.injectedAt(injector.count - 1)
    else { return [] }
    var lengths = deadlines.lengths(shorterThan: length, from: start)
    // Until its first deadline an outage only uses up attempts, which the short fault already covers.
    if !forgetsKeys, let short = long.shortLength, let first = lengths.first, short <= first { lengths.removeFirst() }
    var offers = lengths.enumerated().map { offer(long, lasting: $1, variant: $0 + 2) }
    // With free slots beside the hanging attempts, a compensation (`undo`) can run before they finish.
    if case .slow(let node, let delay, _) = long.fault.kind,
      deployment.graph[node].concurrency * deployment.graph[node].instances > 1
    {
      // An attempt that the runtime limit kills has no late effect, so keep the delay below that limit.
      let delay = belowRuntime(delay, of: node)
      for length in deadlines.lengthsOfAllAttempts(shorterThan: length, from: start) {
        offers.append(offer(long, lasting: length, slowBy: delay, variant: offers.count + 2))
      }
    }
    return offers
  }

  /// - Parameter variant: numbers the lengths of one fault, from 1.
  func offer(_ other: FaultSite.Offer, lasting length: SimDuration, slowBy delay: SimDuration? = nil, variant: Int)
    -> FaultSite.Offer
  {
    var offer = FaultSite.Offer(fault: other.fault, rank: other.rank)
    offer.fault.length = length
    if case .slow(let node, _, _) = offer.fault.kind {
      offer.fault.kind = .slow(node, by: delay ?? length, for: length)
    }
    offer.fault.text = texts.text(of: offer.fault)
    offer.rank.variant = variant
    return offer
  }

  /// The outages that can begin just before a message arrives: its link is cut, or its receiver is down or slow.
  ///
  /// - Parameter isFirst: true for the link's first message, which the outages from the start of the run cover.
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
    if !isFirst, canCut(link) {
      // A short partition just drops the message.
      add(.partition(end(link.from), end(link.to), oneWay: true, for: longOutage), .partition, place: 2, short: .zero)
    }
    if !isFirst, kind == .record || kind == .ack, case .channel(let channel) = end(link.to), losesStateWithTime(channel)
    {
      add(.crash(.channel(channel), restart: longOutage, disk: .keep), .outage, place: 4)
    }
    guard kind.carriesWork, let node = end(link.to).node, isWorker[node.index] else { return offers }
    if !isFirst { add(.down(node, for: longOutage), .outage, place: 3) }
    guard kind != .signal else { return offers }
    // Two cases of a slow node: one unit of work hangs, or all of them finish too late.
    add(.slow(node, by: onPlatform(longOutage, of: node), for: longOutage), .slow, short: pause)
    add(.slow(node, by: onPlatform(pause, of: node), for: longOutage), .slow, place: 1, isLong: false)
    return offers
  }

  /// True if keys or records can expire in a long broker outage. Otherwise it only delays messages, like a partition.
  private func losesStateWithTime(_ channel: ChannelID) -> Bool {
    guard channel != deployment.engine, deployment.graph[channel].kind != .table else { return false }
    return forgetsKeys || deployment.graph[channel].hasRetentionDeadline
  }

  /// A clock jump that ends a wait at once. Other timers that fire early are timeouts, which a delay also causes.
  func skew(inWait step: StepID, nth: Int) -> [FaultSite.Offer] {
    let node = deployment.graph[deployment.graph[step].handler].node
    guard isWorker[node.index], case .wait(let wait) = deployment.graph[step].verb, wait.limit != nil else { return [] }
    let skew = FaultKind.skew(node, by: longOutage, for: .seconds(10))
    var offer = offer(skew, .during(.step(step)), nth, Rank(.skew, node.index, step.index, nth: nth))
    offer.rank.variant = 1
    return [offer]
  }
}

extension MessageKind {
  /// True for a message that starts new work at its receiver, however late it arrives.
  var carriesWork: Bool {
    switch self {
    case .request, .record, .delivery, .signal: true
    case .reply, .stored, .subscribe, .subscribed, .ack, .processed, .acked, .revoked, .nack, .log: false
    }
  }
}

extension FaultTarget {
  var node: NodeID? { if case .node(let node) = self { node } else { nil } }
}

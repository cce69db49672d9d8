import MachineContract
import Primitives
public import ProgressGraph
import Properties
public import Results

/// The few events that explain an anomaly or a wait (Sources/Formats/Reporting/README.md#explanations).
///
/// Each is an ancestor of the anomaly's own events, one of those, or a fault that the anomaly needs.
public struct CausalChain: Equatable, Sendable {
  public struct Link: Equatable, Sendable {
    /// What an event means for the anomaly, where its verb does not say that.
    public enum Role: Hashable, Sendable {
      case event
      /// The fault at this position, shown where it first hits the request.
      case fault(Int)
      /// The failure of a call that nothing repeats, after this many attempts.
      case lastAttempt(Int)
      /// The failure of a call, after which its caller goes on.
      case ignoredError
      /// The start of an attempt that is still at work when its lease ends.
      case slowAttempt
      /// The redelivery of another request's record, behind which this one waits.
      case blocker
      /// A message in a cycle of work.
      case loop
      /// A decision or an answer, with the positions of what the request then does.
      case turn(actions: [Int])
      /// A person's answer that arrives after its wait has ended.
      case lateAnswer
      /// In a chain that leads to no anomaly.
      case survival(SurvivalRole)
    }

    /// The last of these go first when a chain is too long.
    enum Rank: Comparable {
      case essential, cause, context, standingEffect, laterFailure
    }

    public let position: Int
    public var role = Role.event
    /// How many equal events it stands for; `.max` if they never end.
    public var count = 1
    var rank = Rank.essential
  }

  public let trace: [TraceEvent]
  /// The request that it is about.
  public private(set) var root: UInt64?
  /// In the order of the run, without `end`.
  public private(set) var links: [Link] = []
  /// The event that is the anomaly or the wait; nil if the anomaly is that something never happens.
  public private(set) var end: Int?
  /// The effects that stay although the work failed.
  public private(set) var standing: [Int] = []

  /// The names that the anomaly is about.
  public private(set) var members: [String] = []

  public static let mostLinks = 7

  /// A shorter chain: its number of links, and the events that it has to show.
  package typealias Outline = (limit: Int, isBlamed: (TraceEvent) -> Bool)

  public init(to anomaly: AnomalyReport, in whole: [TraceEvent]) { self.init(to: anomaly, in: whole, as: nil) }

  package init(to anomaly: AnomalyReport, in whole: [TraceEvent], as outline: Outline?) {
    // An anomaly of the first rest owes nothing to the recovery.
    trace = anomaly.account?.recovery == nil ? Array(whole.prefix { !$0.isOne(of: .recoveryBegan) }) : whole
    guard anomaly.code != .overload else {
      addOverload(anomaly)
      return
    }
    let events = AnomalyEvents(anomaly, in: trace)
    root = events.last.flatMap { trace[$0].root } ?? anomaly.origin?.root
    end = events.last
    members = anomaly.failure.members
    standing = events.standing
    let faults = faultLinks(anomaly.origin?.necessaryFaults)
    let causes = DecidingEvents(of: anomaly, events, hasFault: !faults.isEmpty, in: CausalGraph(trace)).links
    // The link of a poison stands for all its failures.
    let hasPoison = faults.contains { trace[$0.position].detail == .failure(.poisoned) }
    let links = causes.filter { !hasPoison || $0.role != .event || trace[$0.position].detail != .failure(.poisoned) }
    guard let (limit, isBlamed) = outline else {
      keep(faults + links)
      return
    }
    let blamed = trace.indices.filter { isBlamed(trace[$0]) }.grouped { trace[$0].verb }.map { alike in
      Link(position: alike.first { trace[$0].root == root } ?? alike[0])
    }
    // An early acknowledgement matters only where it is blamed.
    let others = links.filter { link in
      !trace[link.position].isOne(of: .acknowledged) && !blamed.contains { $0.position == link.position }
    }
    keep(faults + blamed + nearestFirst(others, to: faults.first?.position), atMost: limit)
  }

  /// The usual path is long, and only its part around the fault tells anything. Without a fault, that is its end.
  private func nearestFirst(_ links: [Link], to fault: Int?) -> [Link] {
    guard let fault else { return links.sorted { $0.position > $1.position } }
    let (before, after) = (links.filter { $0.position < fault }, links.filter { $0.position >= fault })
    let telling = before.filter { !trace[$0.position].readsRow || trace[$0.position].place == trace[fault].place }
    let latest = telling.sorted { $0.position > $1.position }
    return [after.prefix(2), latest.prefix(1), after.dropFirst(2), latest.dropFirst()].flatMap(\.self)
  }

  /// The open calls from a place down to the work that they wait for, and the faults that hold that up.
  ///
  /// - Parameter past: the trace up to the moment of the wait.
  public init(toWaitAt place: Edge.End, after past: [TraceEvent]) {
    trace = past
    let graph = CausalGraph(past)
    let lastCrash = past.lastIndex { $0.place == place && $0.isOne(of: .crashed, .wiped) } ?? 0
    end = past.indices.last { $0 >= lastCrash && past[$0].place == place && graph.isOpenWait(at: $0) }
    let below = end.map { end in [end] + graph.frontier(of: graph.receiver(of: past[end])).filter { $0 > end } } ?? []
    root = end.flatMap { past[$0].root }
    let nodes = Set(below.flatMap { [past[$0].node, past[$0].links.callee] })
    let faults = faultLinks(before: past.count).filter { link in
      let event = past[link.position]
      guard event.place != nil else { return event.cause.map(below.contains) == true }
      return (event.place == place || nodes.contains(event.node))
        && past.end(ofFault: link.position) ?? .max > end ?? past.count
    }
    keep(faults + below.filter(graph.isOpenWait).map { Link(position: $0, rank: .cause) })
  }

  /// How one request gets through the faults of a run.
  ///
  /// - Parameters:
  ///   - subject: the effect or node whose protection matters most.
  ///   - strikes: the faults that the run's end needs, as `AnomalyOrigin.necessaryFaults`.
  public init(
    through run: [TraceEvent], about subject: String?, request: UInt64? = nil,
    needing strikes: [AnomalyOrigin.Strike]? = nil
  ) {
    trace = run
    let events = SurvivalEvents(in: run, about: subject, request: request)
    root = events.root
    var faults = faultLinks(strikes)
    // A long list of faults must leave room for what the work did about them.
    for position in faults.indices.dropFirst(2) { faults[position].rank = .context }
    keep(faults + events.links)
    links = Turns(of: root, in: run).merged(into: links)
  }

  /// No one request leads to an overload, so the first that fails at its subject stands for all.
  private mutating func addOverload(_ anomaly: AnomalyReport) {
    let faults = faultLinks(anomaly.origin?.necessaryFaults)
    let failure = trace[(faults.first?.position ?? 0)...].firstIndex {
      $0.isOne(of: .gaveUp, .shed) && [$0.node, $0.links.callee].contains(anomaly.subject)
    }
    let delivery = trace.lastIndex { $0.isOne(of: .delivered) && $0.node == anomaly.subject && $0.step <= anomaly.step }
    let request = (failure ?? delivery).flatMap { trace[$0].root }
    let retry = failure.flatMap { trace[$0...].firstIndex { $0.isOne(of: .retrying) && $0.root == request } }
    root = request
    keep(faults + [failure ?? delivery, retry].compactMap { $0.map { Link(position: $0) } })
  }

  private mutating func keep(_ all: [Link], atMost limit: Int = Self.mostLinks) {
    let kept = all.indices.sorted { (all[$0].rank, $0) < (all[$1].rank, $1) }.prefix(limit)
    links = kept.sorted { (all[$0].position, $0) < (all[$1].position, $1) }.map { all[$0] }
  }

  // MARK: Faults

  /// - Parameter strikes: as `AnomalyOrigin.necessaryFaults`.
  private func faultLinks(_ strikes: [AnomalyOrigin.Strike]? = nil, before limit: Int? = nil) -> [Link] {
    // One fault has an event for each instance, and for each direction of a link.
    let all = (0..<(limit ?? end ?? trace.count)).filter { trace[$0].kind == .fault }.grouped { position in
      let event = trace[position]
      let moment = event.message == nil ? event.time.microseconds : Int64(position)
      return [event.verb.rawValue, event.node, event.object, "\(moment)"] + event.ends
    }
    let needed = strikes?.compactMap { strike in
      let later = all.filter { trace[$0[$0.count - 1]].step >= strike.step }
      return later.first { trace[$0[0]].isEvent(of: strike.fault) } ?? later.first
    }
    return (needed?.withoutRepeats ?? all).enumerated().map { number, same in
      Link(
        position: firstHit(of: same[0]) ?? same[0], role: .fault(same[0]), count: same.count,
        rank: number < 3 ? .essential : .context)
    }
  }

  private func firstHit(of fault: Int) -> Int? {
    let event = trace[fault]
    guard event.isOne(of: .poisoned, .severed) else { return nil }
    return (fault..<trace.count).first { position in
      let other = trace[position]
      guard event.isOne(of: .severed) else {
        return other.detail == .failure(.poisoned) && other.subject == event.subject
      }
      return other.isOne(of: .lost) && other.ends == event.ends && trace.request(at: position) == root
    }
  }
}

extension TraceEvent {
  fileprivate func isEvent(of fault: NamedFault) -> Bool {
    let places = fault.names.map { $0.withoutInstance }
    return verb.mayBegin(fault.keyword)
      && (place == nil ? ends.isEmpty || ends.contains(where: places.contains) : places.first == node)
  }

  /// The two parties of a link or a message, sorted; empty for other events.
  package var ends: [String] {
    switch subject {
    case .link(let from, let to): [from, to].map { $0.withoutInstance }.sorted()
    case .message(let message): [message.from, message.to].map { $0.withoutInstance }.sorted()
    case .name, nil: []
    }
  }
}

extension CausalGraph {
  /// True for a call, wait or backoff that has not ended by the end of the trace.
  fileprivate func isOpenWait(at position: Int) -> Bool {
    let event = trace[position]
    guard event.isOne(of: .called, .waiting, .sleeping, .retrying), !event.links.isEarly else { return false }
    if case .duration(let length) = event.detail, trace[trace.count - 1].time - event.time >= length { return false }
    return !trace[(position + 1)...].contains { $0.owner == event.owner && !$0.isIntention }
  }
}

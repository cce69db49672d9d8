import Explaining
import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping
import Tracing

/// What the views need from a branch's whole trace, found in one pass. A branch never changes, so it is kept.
struct RunDigest: Sendable {
  /// A fault, from the event that injects it to the one that ends it.
  struct Fault: Sendable {
    let start: TraceEvent
    /// Equal to `start` for a fault without a duration, such as a dropped message; nil if the fault never ends.
    var end: TraceEvent?
  }

  /// The work that one trigger caused.
  struct Request: Sendable {
    let root: UInt64
    /// Indices into the trace, ascending. Never empty.
    var events: [Int] = []
    /// 0 if nothing went wrong; higher is worse.
    var severity = 0
  }

  private(set) var faults: [Fault] = []
  /// In the order in which they started.
  private(set) var requests: [Request] = []
  /// The positions of the events that are not about the replicas of a log.
  private(set) var eventsOfDesign: [Int] = []
  /// The first of the requests that went worst.
  private(set) var worstRequest = 0
  /// The effects that an expectation forbids to repeat. For lookup only.
  let guarded: Set<String>
  let requestNames: RequestNames

  init(_ trace: [TraceEvent], of graph: Graph) {
    guarded = Set((graph.expectations.once + graph.expectations.atMostOnce).map { graph[$0] })
    requestNames = RequestNames(in: trace)
    var positions: [UInt64: Int] = [:]
    for index in trace.indices {
      let kind = trace[index].kind
      if kind != .log { eventsOfDesign.append(index) }
      if case .fault = kind { begin(trace[index]) }
      if case .recovery = kind { end(trace[index]) }
      // A lost message has no trigger of its own; the event that sent it has.
      let sender = trace[index].place == nil ? trace[index].cause : nil
      guard let root = trace[index].root ?? sender.flatMap({ trace[$0].root }) else { continue }
      let position = positions[root] ?? requests.count
      if position == requests.count {
        positions[root] = position
        requests.append(Request(root: root))
      }
      let origin = requests[position].events.first.flatMap { trace[$0].place }
      requests[position].events.append(index)
      requests[position].severity = max(requests[position].severity, severity(of: trace[index], origin: origin))
    }
    let worst = requests.map(\.severity).max()
    worstRequest = requests.firstIndex { $0.severity == worst } ?? 0
  }

  private func severity(of event: TraceEvent, origin: Edge.End?) -> Int {
    switch event.kind {
    case .anomaly:
      guard case .repeated = event.detail, case .name(let effect) = event.subject else { return 4 }
      return guarded.contains(effect) ? 5 : 2
    // A guard that refuses a write does its job.
    case .failure where event.verb == .writeRefused: return 0
    case .failure: return event.verb == .failed && event.place == origin ? 3 : 1
    case .fault: return 1
    case .recovery, .effect, .message, .timer, .log, .note: return 0
    }
  }

  private mutating func begin(_ event: TraceEvent) {
    faults.append(Fault(start: event, end: event.outageName == nil ? event : nil))
  }

  private mutating func end(_ event: TraceEvent) {
    let open = faults.lastIndex { fault in
      fault.end == nil && fault.start.lane == event.lane && fault.start.subject == event.subject
        && TraceEvent.outages[fault.start.verb]?.end == event.verb
    }
    if let open { faults[open].end = event }
  }
}

extension TraceEvent {
  /// The faults that last, each with the event that ends it. For lookup only.
  fileprivate static let outages: [Verb: (name: String, end: Verb)] = [
    .crashed: ("outage", .restarted), .wiped: ("outage", .restarted), .refusing: ("outage", .accepting),
    .paused: ("pause", .resumed), .slowed: ("slowdown", .spedUp), .severed: ("partition", .healed),
  ]

  /// A noun for the fault that this event begins; nil unless it has a duration.
  var outageName: String? { Self.outages[verb]?.name }
}

/// The digest of one branch, and the waterfall and progress of one of its requests.
struct KeptViews: Sendable {
  fileprivate let branch: Int
  fileprivate let events: Int
  fileprivate let digest: RunDigest
  /// The request that the user chose; nil shows that of the failure in the story, or else the one that went worst.
  fileprivate(set) var request: Int?
  /// The selected row of the waterfall; nil is the row that went worst.
  private(set) var row: Int?
  fileprivate var waterfall: (request: Int, rows: Waterfall)?
  fileprivate var progress: (request: Int, step: Int, value: RequestProgress)?

  /// Left and right show another request; up and down select the node or channel of another row.
  mutating func move(_ direction: Direction, in lab: AppState) -> [PaneRequest] {
    guard let shown = lab.waterfall, !shown.rows.isEmpty else { return [] }
    switch direction {
    case .left, .right:
      let count = digest.requests.count
      request = (lab.shownRequest + (direction == .left ? count - 1 : 1)) % count
      row = nil
      return []
    case .up, .down:
      let next = ((row ?? shown.worstRow) + (direction == .up ? -1 : 1)).clamped(toCount: shown.rows.count)
      row = next
      return [.select(.place(shown.rows[next].place))]
    }
  }
}

extension AppState {
  private var currentViews: KeptViews? {
    keptViews.flatMap { $0.branch == history.current && $0.events == history.events.count ? $0 : nil }
  }

  var digest: RunDigest { currentViews?.digest ?? RunDigest(history.events, of: graph) }

  /// The index in the digest of the request that the map and the Requests view show.
  var shownRequest: Int {
    if let chosen = currentViews?.request { return chosen }
    let told = explainedAnomaly == nil ? nil : explanation?.evidence?.chain.root
    return digest.requests.firstIndex { $0.root == told } ?? digest.worstRequest
  }

  /// Nil if the run has no request.
  var waterfall: Waterfall? {
    let (digest, request) = (digest, shownRequest)
    if let kept = currentViews?.waterfall, kept.request == request { return kept.rows }
    guard !digest.requests.isEmpty, let attempts = moment.requests?.attempts else { return nil }
    return Waterfall(digest.requests[request], in: history.events, attempts, guarded: digest.guarded, graph)
  }

  /// Nil if the run has no request, and in the other views.
  var requestProgress: RequestProgress? {
    guard view == .run else { return nil }
    let request = shownRequest
    if let kept = currentViews?.progress, kept.request == request, kept.step == moment.step { return kept.value }
    return digest.requests.dropFirst(request).first.flatMap { moment.requests?.progress(of: $0.root) }
  }

  /// Shows the request that another design shows, if this run has it too.
  mutating func followRequest(of other: AppState) {
    refreshViews()
    let root = other.digest.requests.dropFirst(other.shownRequest).first?.root
    let request = digest.requests.firstIndex { $0.root == root }
    keptViews?.request = request
  }

  /// Scans the trace if another branch or request is shown, so that frames do not have to.
  mutating func refreshViews() {
    if currentViews == nil {
      keptViews = KeptViews(branch: history.current, events: history.events.count, digest: digest)
    }
    let progress = requestProgress.map { (request: shownRequest, step: moment.step, value: $0) }
    keptViews?.progress = progress
    guard view == .requests else { return }
    let kept = waterfall.map { (request: shownRequest, rows: $0) }
    keptViews?.waterfall = kept
  }
}

import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Results

/// Builds the rows of a waterfall from the events of one request, in trace order.
///
/// Most events do not name their attempt. Where attempts overlap on one machine, the oldest is taken to end first.
struct WaterfallReader {
  let graph: Graph
  let guarded: Set<String>
  /// The first step that ran on the node where the request began.
  var firstStep: StepID?
  /// In the order of their first event.
  private(set) var rows: [Waterfall.Row] = []
  /// For lookup only: the row of each event, and of the channel that last delivered to each node.
  private var rowOfEvent: [Int: Int] = [:]
  private var feeders: [String: Int] = [:]

  /// Events that are worth a mark and a note. For lookup only.
  private static let setbacks: [TraceEvent.Verb: (text: String, weight: Waterfall.Note.Weight)] = [
    .parked: ("dead-lettered", .damage), .discarded: ("dropped", .damage), .expired: ("expired", .damage),
    .passedOver: ("never delivered", .damage), .overwrote: ("stale write", .damage),
    .suspended: ("suspended", .damage), .outputAborted: ("output lost", .damage), .shed: ("refused", .trouble),
    .lockExpired: ("lock expired", .trouble), .writeRefused: ("write conflict", .trouble),
    .shortCircuited: ("breaker open", .trouble), .timerMissed: ("timer missed", .trouble),
  ]
  private static let messageFaults: [TraceEvent.Verb: String] = [
    .dropped: "lost", .lost: "lost", .undeliverable: "lost", .duplicated: "duplicated", .delayed: "delayed",
    .heldBack: "delayed",
  ]

  init(graph: Graph, guarded: Set<String>) { (self.graph, self.guarded) = (graph, guarded) }

  mutating func read(_ event: TraceEvent, at index: Int) {
    if event.verb == .crashed || event.verb == .wiped { return crash(event) }
    guard let place = event.place else { return readMessageFault(event) }
    let row = row(of: event, at: place)
    rowOfEvent[index] = row
    extend(row, by: event)
    annotate(row, with: event)
    if event.verb == .delivered, case .name(let consumer) = event.subject { feeders[consumer] = row }
    guard let site = event.site else { return }
    if event.verb == .called, case .call(let call) = graph[site].verb {
      _ = self.row(.node(call.target), call.handler, below: row)
    } else if event.verb == .sent, case .send(let send) = graph[site].verb {
      store(in: send.channel, below: row, event)
    } else if event.verb == .published, case .publish(let publish) = graph[site].verb {
      store(in: publish.channel, below: row, event)
    }
  }

  // MARK: Rows

  private mutating func row(of event: TraceEvent, at place: Edge.End) -> Int {
    guard case .node(let node) = place else { return row(place, nil, below: rows.isEmpty ? nil : 0) }
    var handler = (event.site ?? (rows.isEmpty ? firstStep : nil)).map { graph[$0].handler }
    if event.verb == .began {
      handler = graph[node].handlers.first { graph[$0].name.map(TraceEvent.Subject.name) == event.subject }
    }
    if let handler, graph[handler].node == node {
      return row(place, handler, below: feeders[graph[node].name] ?? (rows.isEmpty ? nil : 0))
    }
    let own = rows.indices.filter { rows[$0].place == place }
    let cause = event.cause.flatMap { rowOfEvent[$0] }
    return own.first { $0 == cause } ?? own.first { rows[$0].bars.last?.isOpen == true } ?? own.last
      ?? row(place, graph[node].handlers.first, below: rows.isEmpty ? nil : 0)
  }

  private mutating func row(_ place: Edge.End, _ handler: HandlerID?, below parent: Int?) -> Int {
    if let known = rows.firstIndex(where: { $0.place == place && $0.handler == handler }) { return known }
    let name = graph.name(of: place) + (handler.flatMap { graph[$0].name }.map { ".\($0)" } ?? "")
    let depth = parent.map { rows[$0].depth + 1 } ?? 0
    rows.append(Waterfall.Row(place: place, handler: handler, parent: parent, depth: depth, name: name))
    return rows.count - 1
  }

  private mutating func store(in channel: ChannelID, below parent: Int, _ event: TraceEvent) {
    let row = row(.channel(channel), nil, below: parent)
    if rows[row].bars.isEmpty { begin(row, event) }
  }

  // MARK: Bars

  private mutating func begin(_ row: Int, _ event: TraceEvent) {
    rows[row].bars.append(Waterfall.Bar(actor: event.actor, start: event.moment, end: event.moment))
  }

  private mutating func extend(_ row: Int, by event: TraceEvent) {
    if [.began, .started, .timerFired, .durableTimerFired].contains(event.verb) {
      rows[row].attempts += 1
      return begin(row, event)
    }
    let isFailure = [.failed, .repliedError, .aborted].contains(event.verb)
    let isEnd = isFailure || event.verb == .replied || event.verb == .acknowledged
    let bars = rows[row].bars
    // A failure and the reply that reports it end one attempt, not two.
    if isEnd, bars.contains(where: { !$0.isOpen && $0.end.step == event.step }) { return }
    let open = bars.indices.filter { bars[$0].isOpen }
    var bar = open.first { bars[$0].actor == event.actor } ?? open.last
    // Work goes on after an early reply, and a durable run after a crash.
    if bar == nil, event.kind == .effect || event.kind == .anomaly || [.called, .delivered].contains(event.verb) {
      begin(row, event)
      bar = bars.count
    }
    guard let bar else { return }
    // A consumer may acknowledge long after its work, with the next periodic commit.
    if event.verb != .acknowledged { rows[row].bars[bar].end = event.moment }
    rows[row].bars[bar].isWaiting = beginsWait(event)
    if isEnd { (rows[row].bars[bar].isOpen, rows[row].bars[bar].hasFailed) = (false, isFailure) }
    if isFailure { mark(row, .failure, event) }
  }

  private func beginsWait(_ event: TraceEvent) -> Bool {
    if event.verb == .called, let site = event.site, case .call(let call) = graph[site].verb { return call.isAwaited }
    return event.verb == .waiting || event.verb == .blockedOnRow
  }

  private mutating func crash(_ event: TraceEvent) {
    for row in rows.indices where rows[row].handler != nil && rows[row].place == event.place {
      for (index, bar) in rows[row].bars.enumerated() where bar.isOpen {
        // An effect that a broker reports has the node's name, without its instance.
        guard bar.actor == event.actor || bar.actor == graph.name(of: rows[row].place) else { continue }
        // The trace does not say when work ends that nothing waits for.
        guard row > 0 || bar.isWaiting || bar.end.step == bar.start.step || bar.end.time == event.time else { continue }
        (rows[row].bars[index].end, rows[row].bars[index].isOpen) = (event.moment, false)
        rows[row].bars[index].hasFailed = true
        mark(row, .fault, event)
        note(row, "crashed", .trouble)
      }
    }
  }

  // MARK: Marks and notes

  private mutating func annotate(_ row: Int, with event: TraceEvent) {
    if case .repeated(let count, _) = event.detail, case .name(let effect) = event.subject {
      mark(row, .repeated, event)
      let text = "\(effect) \(count == 2 ? "twice" : "\(count) times")"
      note(row, text, guarded.contains(effect) ? .damage : .trouble, on: "effect \(effect)")
    } else if event.kind == .effect {
      mark(row, .effect, event)
      guard event.verb == .did || event.verb == .wrote, case .name(let effect) = event.subject else { return }
      if effect != rows[row].name { note(row, effect, .plain, on: "effect \(effect)") }
    } else if let setback = Self.setbacks[event.verb] {
      mark(row, .failure, event)
      note(row, setback.text, setback.weight)
    } else if event.verb == .gaveUp, event.detail != .failure(.timedOut) {
      mark(row, .failure, event)
    } else if [.gaveUp, .timedOut, .leaseExpired].contains(event.verb) {
      mark(row, .timeout, event)
      note(row, event.verb == .leaseExpired ? "lease expired" : "timeout", .trouble)
    }
  }

  private mutating func readMessageFault(_ event: TraceEvent) {
    guard let row = event.cause.flatMap({ rowOfEvent[$0] }), let fate = Self.messageFaults[event.verb] else { return }
    var noun = "message"
    if case .message(let message) = event.subject, message.kind == .reply { noun = "reply" }
    mark(row, .fault, event)
    note(row, "\(noun) \(fate)", .trouble)
  }

  private mutating func mark(_ row: Int, _ kind: Waterfall.Mark.Kind, _ event: TraceEvent) {
    rows[row].marks.append(Waterfall.Mark(kind: kind, at: event.moment))
  }

  private mutating func note(_ row: Int, _ text: String, _ weight: Waterfall.Note.Weight, on topic: String? = nil) {
    let note = Waterfall.Note(topic: topic ?? text, text: text, weight: weight)
    guard let known = rows[row].notes.firstIndex(where: { $0.topic == note.topic }) else {
      return rows[row].notes.append(note)
    }
    if weight >= rows[row].notes[known].weight { rows[row].notes[known] = note }
  }
}

extension TraceEvent {
  fileprivate var moment: Waterfall.Moment { Waterfall.Moment(step: step, time: time) }
}

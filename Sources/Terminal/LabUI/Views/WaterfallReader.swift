import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Tracing

/// Builds the rows of a waterfall: its bars from the recorded attempts of one request, its marks from the events.
struct WaterfallReader {
  private let graph: Graph
  private let guarded: Set<String>
  private let record: RunAttempts
  private let attempts: [RunAttempts.Entry]
  /// In the order of their first event.
  private(set) var rows: [Waterfall.Row] = []
  /// For lookup only: the row of each event, and of the channel that last delivered to each node.
  private var rowOfEvent: [Int: Int] = [:]
  private var feeders: [String: Int] = [:]

  /// Events that are worth a mark and a note. For lookup only.
  private static let setbacks: [TraceEvent.Verb: (text: String, weight: Waterfall.Note.Weight)] = [
    .parked: ("dead-lettered", .damage), .discarded: ("dropped", .damage), .expired: ("expired", .damage),
    .passedOver: ("skipped", .damage), .overwrote: ("stale write", .damage),
    .suspended: ("suspended", .damage), .outputAborted: ("output lost", .damage), .shed: ("refused", .trouble),
    .lockExpired: ("lock expired", .trouble), .writeRefused: ("write conflict", .trouble),
    .shortCircuited: ("breaker open", .trouble), .timerMissed: ("timer missed", .trouble),
    .deadlinePassed: ("deadline", .trouble), .interrupted: ("interrupted", .trouble),
    .refusedAsBusy: ("busy", .trouble), .blockFailed: ("block failed", .trouble),
  ]
  private static let messageFaults: [TraceEvent.Verb: String] = [
    .dropped: "lost", .lost: "lost", .undeliverable: "lost", .duplicated: "duplicated", .delayed: "delayed",
    .heldBack: "delayed",
  ]

  init(of root: UInt64, in record: RunAttempts, graph: Graph, guarded: Set<String>) {
    (self.graph, self.guarded, self.record) = (graph, guarded, record)
    attempts = record.attempts(of: root).map { record.entries[$0] }
  }

  mutating func read(_ event: TraceEvent, at index: Int) {
    guard let place = event.place else { return readMessageFault(event) }
    let row = row(of: event, at: place)
    rowOfEvent[index] = row
    if case .channel = place { extend(row, by: event) }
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
    // What happens outside an attempt, such as the start of the request, goes with the node's first one.
    let attempt = event.owner.map { record.entries[$0.attempt] } ?? attempts.first { $0.node == node }
    let handler = attempt?.handler ?? rows.last { $0.place == place }?.handler ?? graph[node].handlers.first
    return row(place, handler, below: feeders[graph[node].name] ?? (rows.isEmpty ? nil : 0))
  }

  private mutating func row(_ place: Edge.End, _ handler: HandlerID?, below parent: Int?) -> Int {
    if let known = rows.firstIndex(where: { $0.place == place && $0.handler == handler }) { return known }
    let name = graph.name(of: place) + (handler.flatMap { graph[$0].name }.map { ".\($0)" } ?? "")
    let depth = parent.map { rows[$0].depth + 1 } ?? 0
    rows.append(Waterfall.Row(place: place, handler: handler, parent: parent, depth: depth, name: name))
    return rows.count - 1
  }

  private mutating func store(in channel: ChannelID, below parent: Int, _ event: TraceEvent) {
    extend(row(.channel(channel), nil, below: parent), by: event)
  }

  // MARK: Bars

  mutating func addAttempts() {
    for attempt in attempts {
      let row = row(.node(attempt.node), attempt.handler, below: rows.isEmpty ? nil : 0)
      let isOpen = attempt.outcome == .unfinished
      let start = Waterfall.Moment(step: attempt.start.step, time: attempt.start.time)
      let end = isOpen ? start : Waterfall.Moment(step: attempt.end.step, time: attempt.end.time)
      rows[row].bars.append(
        .init(start: start, end: end, isOpen: isOpen, hasFailed: !isOpen && attempt.outcome != .succeeded))
      if attempt.resumes == nil { rows[row].attempts += 1 }
      guard let crash = attempt.crash else { continue }
      rows[row].marks.append(Waterfall.Mark(kind: .fault, at: .init(step: crash.step, time: crash.time)))
      note(row, "crashed", .trouble)
    }
  }

  /// A channel has one bar, from its first event to its last.
  private mutating func extend(_ row: Int, by event: TraceEvent) {
    rows[row].bars = [Waterfall.Bar(start: rows[row].bars.first?.start ?? event.moment, end: event.moment)]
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
    } else if event.verb == .failed || event.verb == .gaveUp && event.detail != .failure(.timedOut) {
      mark(row, .failure, event)
    } else if [.gaveUp, .timedOut, .leaseExpired].contains(event.verb) {
      mark(row, .timeout, event)
      note(row, event.verb == .leaseExpired ? "lease expired" : "timeout", .trouble)
    }
  }

  private mutating func readMessageFault(_ event: TraceEvent) {
    guard let row = event.cause.flatMap({ rowOfEvent[$0] }), let fate = Self.messageFaults[event.verb] else { return }
    mark(row, .fault, event)
    let kind: MessageKind? = if case .message(let message) = event.subject { message.kind } else { nil }
    // The channel still has the record, and "lost" would read as lost for good.
    if kind == .delivery, [.dropped, .lost, .undeliverable].contains(event.verb) {
      return note(row, "a delivery failed", .trouble)
    }
    let nouns: [MessageKind?: String] = [.request: "call", .reply: "reply", .ack: "ack", .stored: "receipt"]
    let noun = nouns[kind] ?? "message"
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

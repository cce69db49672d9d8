import Primitives
import ProgressGraph
import Results

/// Why a node waits at a step: its open call, the open calls below that one, and the fault that holds them up.
struct WaitStory {
  private let place: Edge.End
  /// What the node waits for according to its progress; nil if it does not wait.
  private let target: String?
  private let request: RequestTrace
  private let open: Int?

  /// - Parameter past: the trace up to the step.
  init(at place: Edge.End, for target: String?, after past: [TraceEvent], graph: Graph) {
    (self.place, self.target) = (place, target)
    let whole = RequestTrace(past, root: nil, graph: graph)
    open = past.indices.last { past[$0].place == place && whole.isOpenWait(at: $0) }
    let root = open.flatMap { past[$0].root } ?? past.last { $0.place == place && $0.root != nil }?.root
    request = RequestTrace(past, root: root, graph: graph)
  }

  func lines(at step: Int) -> [Story.Line] {
    let waiter = shortName(request.graph?.name(of: place) ?? "")
    guard let awaited = open.map({ subject(of: request[$0]) }) ?? target.map(shortName) else { return [] }
    let calls = open.map { Array(sequence(first: $0, next: callBelow).prefix(Story.mostLines)) } ?? []
    let faults = StoryFaults(in: request, before: nil).beats(noticedAt: calls, mustExist: open == nil).prefix(1)
    let shown = calls.prefix(1) + calls.dropFirst().suffix(Story.mostLines - 2 - faults.count)
    let beats = (faults + shown.map(beat)).sorted { $0.position < $1.position }
    return beats.map(\.line) + [
      Story.Line(text: "\(waiter) waits for \(awaited)", step: step, place: place, kind: .timer)
    ]
  }

  private func callBelow(_ position: Int) -> Int? {
    guard request[position].verb == .called else { return nil }
    let callee = request.target(of: request[position])
    return request.own.last { $0 > position && request[$0].node == callee && request.isOpenWait(at: $0) }
  }

  private func subject(of event: TraceEvent) -> String {
    if event.verb == .sleeping { return "its timer" }
    if event.verb == .retrying { return "its backoff to end" }
    return event.verb == .waiting ? "the signal \(shortName(event.object))" : shortName(request.target(of: event))
  }

  private func beat(_ position: Int) -> StoryBeat {
    let event = request[position]
    guard event.verb == .called else { return request.plain(position) }
    return request.beat(position, "\(shortName(event.node)) calls \(subject(of: event))\(request.timeout(of: event))")
  }
}

extension RequestTrace {
  /// True for a call, wait or backoff that has not ended by the end of the trace.
  fileprivate func isOpenWait(at position: Int) -> Bool {
    let event = all[position]
    guard [.called, .waiting, .sleeping, .retrying].contains(event.verb), call(of: event)?.isAwaited != false
    else { return false }
    if case .duration(let length) = event.detail, all.last.map({ $0.time - event.time >= length }) == true {
      return false
    }
    return !all[(position + 1)...].contains { later in
      later.lane == event.lane && (later.verb == .crashed || later.isOfAttempt(of: event) && later.site == event.site)
    }
  }
}

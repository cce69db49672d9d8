import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Text

/// A line of a story, with the position of its event in the trace.
struct StoryBeat {
  var position: Int
  var line: Story.Line
}

/// The wording of a request's events in a story.
extension RequestTrace {
  func beat(_ position: Int, _ text: String) -> StoryBeat {
    let event = all[position]
    let kind: TraceEvent.Kind = event.kind == .anomaly ? .failure : event.kind
    return StoryBeat(position: position, line: Story.Line(text: text, step: event.step, place: event.place, kind: kind))
  }

  func plain(_ position: Int) -> StoryBeat { beat(position, clipped(all[position].sentence, to: 90)) }

  /// An effect or a decision: `pay performs charge`.
  func action(at position: Int) -> String {
    let event = all[position]
    let (node, object) = (shortName(event.node), shortName(event.object))
    if case .state(let state) = event.detail { return "\(node) sets \(object) to \(shortName(state))" }
    if event.verb == .did, event.object == event.node { return "\(node) handles the call" }
    let verbs: [TraceEvent.Verb: String] = [
      .wrote: "writes", .sent: "sends to", .published: "publishes to", .chose: "decides on",
    ]
    return "\(node) \(verbs[event.verb].map { "\($0) \(object)" } ?? performs(object))"
  }

  func failure(at position: Int) -> StoryBeat {
    let event = all[position]
    let (node, target) = (shortName(event.node), shortName(target(of: event)))
    if event.verb == .shed { return beat(position, "\(node) is at its limit and refuses it") }
    guard case .failure(let reason) = event.detail else { return plain(position) }
    let (isCall, step) = (event.verb == .gaveUp, event.object.isEmpty ? "" : " at \(shortName(event.object))")
    let text =
      switch reason {
      case .timedOut: "\(node) times out" + (isCall ? " on \(target)" : step) + timeout(of: event)
      case .refused: isCall ? "\(target) refuses the call of \(node)" : "\(node) is refused\(step)"
      case .failed: isCall ? "\(node) gets an error from \(target)" : "\(node) fails\(step)"
      case .terminal: "\(node) fails\(step) with a terminal error"
      case .cancelled: "\(node) fails\(step): its key was cancelled"
      case .poisoned: "\(node) always fails\(step) (poison)"
      case .killed: "\(node) exceeds its time limit"
      case .conflict: "\(node) fails\(step): the database refuses it"
      case .mismatched: "\(node) fails\(step): the journal differs"
      }
    return beat(position, text)
  }

  /// A retry and, if the trace shows it, the failure that it answers.
  func retry(at position: Int) -> [StoryBeat] {
    let event = all[position]
    let origin = origin(of: position)
    let isPassedOn = all[origin].lane != event.lane
    let what = origin == position ? " \(shortName(event.object))" : ""
    let text = "\(shortName(event.node)) \(isPassedOn ? "gets an error and " : "")retries\(what)\(retries(of: event))"
    return [beat(position, text)] + (origin == position ? [] : [failure(at: origin)])
  }

  /// What a caller does about its last failed attempt.
  func giveUp(at position: Int, after origin: Int) -> StoryBeat {
    let event = all[position]
    let (node, setting) = (shortName(event.node), retries(of: event))
    let again = positions(of: .retrying) { $0.site == event.site }
    if let last = again.last, last > position {
      return beat(last, "\(node) keeps retrying\(setting)")
    }
    let attempts = positions(of: .called) { $0.site == event.site }.last { $0 < position }.map { all[$0].count } ?? 1
    let error = all[origin].lane == event.lane ? "" : "gets an error and "
    let text = attempts > 1 ? "gives up after \(attempts) attempts\(setting)" : "\(error)does not retry"
    // The failure of the same call is a line of its own, which this one follows.
    var beat = beat(position, "\(node) \(text)")
    beat.position += origin == position ? 1 : 0
    return beat
  }

  /// - Parameter times: `.max` for redeliveries without end.
  func redelivery(at position: Int, times: Int = 1) -> StoryBeat {
    let event = all[position]
    let earlier = own.last { $0 < position && all[$0].isAbout(event) }
    let verb = times == .max ? "keeps redelivering" : "redelivers" + (times > 1 ? " \(times) times" : "")
    let again = "\(shortName(event.node)) \(verb)"
    guard let earlier, all[earlier].verb == .leaseExpired else {
      return beat(position, "\(again) to \(shortName(event.object))")
    }
    var lease = "lease"
    if let graph, case .channel(let id) = event.place, graph[id].lease == graph[id].hold, graph[id].lease != .forever {
      lease = "\(graph[id].lease.written) lease"
    }
    var beat = beat(position, "the \(lease) expires and \(again)")
    beat.line.kind = .timer
    return beat
  }

  func restart(at position: Int) -> StoryBeat {
    let how = all[position].verb == .rewound ? "rolls back" : "restarts"
    return beat(position, "\(shortName(all[position].node)) \(how) and repeats the work")
  }

  func timeout(of event: TraceEvent) -> String {
    if let call = call(of: event) { return call.timeout.finite.map { " (timeout: \($0.written))" } ?? " (no timeout)" }
    // Without the design, the time since the call is the timeout.
    guard event.verb == .gaveUp, let cause = event.cause, all[cause].verb == .called, all[cause].site == event.site
    else { return "" }
    return " after \((event.time - all[cause].time).rounded)"
  }

  private func retries(of event: TraceEvent) -> String {
    guard let graph, let site = event.site, step(of: event) != nil, call(of: event)?.policy.byKind == nil
    else { return "" }
    switch graph.retry(of: site) {
    case .times(let count): return count > 0 ? " (retry: \(count))" : ""
    case .forever: return " (retry: forever)"
    }
  }
}

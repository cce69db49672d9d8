import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Text

/// The events of one request within the trace of a run, and what led from one to the next.
struct RequestTrace {
  let all: [TraceEvent]
  let root: UInt64?
  let graph: Graph?
  /// The positions in `all` of the request's events, ascending. They include what the network did to its messages.
  let own: [Int]

  init(_ all: [TraceEvent], root: UInt64?, graph: Graph?) {
    (self.all, self.root, self.graph) = (all, root, graph)
    own = root == nil ? [] : all.positions(ofRequest: root)
  }

  subscript(position: Int) -> TraceEvent { all[position] }

  /// The request's name, such as `web-1`.
  var name: String { name(of: root) }

  func name(of root: UInt64?) -> String {
    all.first { $0.root == root && $0.namesRequest }?.key.map(shortName) ?? "the request"
  }

  func positions(of verbs: TraceEvent.Verb..., where fits: (TraceEvent) -> Bool = { _ in true }) -> [Int] {
    own.filter { position in verbs.contains(all[position].verb) && fits(all[position]) }
  }

  var effects: [Int] { positions(of: .wrote, .did, .sent, .published) }

  func place(named name: String) -> Edge.End? {
    let owner = name.withoutInstance
    return graph?.node(named: owner).map { .node($0) } ?? graph?.channel(named: owner).map { .channel($0) }
      ?? all.firstPlace(ofOwner: owner)
  }

  /// The step of the design that an event is about; nil for steps that the deployment adds.
  func step(of event: TraceEvent) -> Step? {
    guard let graph, let site = event.site, site.index < graph.steps.count else { return nil }
    return graph[site]
  }

  func call(of event: TraceEvent) -> Call? { if case .call(let call)? = step(of: event)?.verb { call } else { nil } }

  /// The node that a call goes to, or else the name of the step.
  func target(of event: TraceEvent) -> String {
    if let graph, let call = call(of: event) { return graph[call.target].name }
    let label = String(event.object.prefix { $0 != "." })
    // The second call of a node has the label `pay-2`.
    guard place(named: label) == nil, let dash = label.lastIndex(of: "-"), place(named: String(label[..<dash])) != nil
    else { return label }
    return String(label[..<dash])
  }

  // MARK: Causes

  /// The request's events that led to this one, from the earliest to the event itself.
  func chain(to position: Int) -> [Int] { sequence(first: position, next: predecessor).reversed() }

  /// The recorded cause, unless the work waited in a queue: then that is whatever made room for it.
  private func predecessor(of position: Int) -> Int? {
    let event = all[position]
    let earlier = own.prefix { $0 < position }
    let cause = event.cause.flatMap { $0 < position && all.request(at: $0) == root ? $0 : nil }
    if event.verb == .began {
      func arrives(_ other: Int) -> Bool {
        [.called, .delivered, .storedInvocation].contains(all[other].verb) && target(of: all[other]) == event.node
      }
      if let cause, all[cause].verb == .duplicated || arrives(cause) { return cause }
      return earlier.last(where: arrives) ?? cause
    }
    if event.verb == .delivered {
      let before = earlier.filter { all[$0].verb == .delivered && all[$0].isAbout(event) }
      guard event.count <= 1 else { return before.last }
      let records = earlier.filter { all[$0].stores(into: event.node) }
      return records.dropFirst(before.count { all[$0].count <= 1 }).first ?? records.last
    }
    if let cause, !event.isEffect && event.verb != .called || all[cause].isOfAttempt(of: event) { return cause }
    return earlier.last { all[$0].isOfAttempt(of: event) }
  }

  /// The failure with which an error began: follows error replies from a caller down to the callee that failed first.
  func origin(of position: Int) -> Int {
    let event = all[position]
    let inStep = own.filter { $0 < position && all[$0].step == event.step && all[$0].isOfAttempt(of: event) }
    if event.verb != .gaveUp, let call = inStep.last(where: { all[$0].verb == .gaveUp }) { return origin(of: call) }
    guard event.verb == .gaveUp, event.detail != .failure(.timedOut), let cause = event.cause, cause < position
    else { return position }
    let below = own.last { other in
      other <= cause && all[other].step == all[cause].step && all[other].node == target(of: event)
        && [.gaveUp, .failed, .shed].contains(all[other].verb)
    }
    return below.map(origin) ?? position
  }
}

/// A name from the design, cut to fit a line of a story.
func shortName(_ name: String) -> String { clipped(name, to: 32) }
/// Without the noun, a name such as `charged` reads as a second verb.
func performs(_ effect: String) -> String { "performs \(effect.hasSuffix("ed") ? "the effect " : "")\(effect)" }

extension TraceEvent {
  /// The actor without the number of its instance or replica.
  var node: String { actor.withoutInstance }
  /// The name of the step, effect or consumer that the event is about; empty if there is none.
  var object: String { if case .name(let name) = subject { name } else { "" } }
  /// The number of the attempt or delivery; 0 if there is none.
  var count: Int { if case .number(let number) = detail { Int(clamping: number) } else { 0 } }
  var message: Message? { if case .message(let message) = subject { message } else { nil } }

  /// True if `key` is the name of the request itself, and not the value of one of its fields.
  var namesRequest: Bool {
    [.started, .began, .delivered, .timerFired, .durableTimerFired, .timerMissed].contains(verb)
  }

  func isAbout(_ other: TraceEvent) -> Bool { place == other.place && subject == other.subject }
  func isOfAttempt(of other: TraceEvent) -> Bool { place == other.place && owner?.attempt == other.owner?.attempt }

  fileprivate func stores(into channel: String) -> Bool {
    verb == .storedAgain ? node == channel : (verb == .sent || verb == .published) && object == channel
  }
}

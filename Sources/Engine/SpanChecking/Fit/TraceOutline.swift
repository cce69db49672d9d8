import Primitives
import ProgressGraph
import Results

/// A recorded trace, prepared once for the comparison with many runs. Its arrays are indexed like `events`.
final class TraceOutline {
  /// Bounds the time of one comparison, and the depth of its recursion.
  private static let mostEvents = 1_000

  let seen: SeenTrace
  let events: [SeenTrace.Event]
  let graph: Graph
  private(set) var children: [[Int]]
  /// The events without a parent, those with the most below them first.
  private(set) var tops: [Int] = []
  /// False for what the design lacks, and for everything below that.
  private(set) var isPossible: [Bool] = []
  /// How many events with the same subject started earlier. Clocks differ, so this only breaks ties.
  private(set) var ranks: [Int]
  /// Positions in the order of their starts.
  let byStart: [Int]
  /// Indexed by step: false in a fan-out, and for a message that an outbox sends later.
  let keepsOrder: [Bool]

  var isCut: Bool { events.count < seen.events.count }
  var isComplete: Bool { seen.isComplete && !isCut }

  init(_ seen: SeenTrace, in graph: Graph) {
    let events = Array(seen.events.prefix(Self.mostEvents))
    (self.seen, self.events, self.graph) = (seen, events, graph)
    children = Array(repeating: [], count: events.count)
    ranks = Array(repeating: 0, count: events.count)
    byStart = events.indices.sorted { (events[$0].start, $0) < (events[$1].start, $1) }
    keepsOrder = graph.stepIDs.map { step in
      let isDeferred = graph.isInTransaction(step) || graph[graph[graph[step].handler].node].work == .transactional
      return !graph.nesting(of: step).contains { graph[$0].verb.forks }
        && (graph[step].verb.output == nil || !isDeferred)
    }
    link()
    var counts: [Int: Int] = [:]
    for event in byStart {
      guard let node = node(of: event) else { continue }
      let subject = steps(of: event).first?.index ?? ~node.index
      ranks[event] = counts[subject] ?? 0
      counts[subject] = ranks[event] + 1
    }
  }

  private func link() {
    for event in events.indices {
      let parent = events[event].parent.flatMap { (0..<event).contains($0) ? $0 : nil }
      isPossible.append(node(of: event) != nil && parent.map { isPossible[$0] } ?? true)
      guard isPossible[event] else { continue }
      if let parent { children[parent].append(event) } else { tops.append(event) }
    }
    var sizes = Array(repeating: 1, count: events.count)
    for event in events.indices.reversed() { sizes[event] += children[event].reduce(0) { $0 + sizes[$1] } }
    tops.sort { (sizes[$1], $0) < (sizes[$0], $1) }
  }

  func steps(of event: Int) -> [StepID] { if case .step(let steps) = events[event].subject { steps } else { [] } }

  /// Nil for what the design lacks.
  func node(of event: Int) -> NodeID? {
    switch events[event].subject {
    case .attempt(let node, _): node
    case .step(let steps): steps.first.map { graph[graph[$0].handler].node }
    case .foreign: nil
    }
  }

  // MARK: Words

  /// "`shop` calls `pay` (try 3), which times out".
  func clause(for event: Int) -> String {
    if case .foreign(let clause) = events[event].subject { return clause }
    guard let node = node(of: event) else { return "a span stands for no step" }
    let step = steps(of: event).first
    let number = ranks[event] == 0 ? "" : " (\(step == nil ? "attempt" : "try") \(ranks[event] + 1))"
    let result =
      switch events[event].result {
      case .succeeded: ", which succeeds"
      case .failed: ", which fails"
      case .timedOut: ", which times out"
      case .unknown: ""
      }
    return clause(for: step, at: node) + number + result
  }

  /// - Parameter step: nil for an attempt of a handler.
  func clause(for step: StepID?, at node: NodeID) -> String {
    let actor = "`\(graph[node].name)`"
    guard let step else { return "\(actor) begins work" }
    if let callee = graph[step].verb.callee { return "\(actor) calls `\(graph[graph[callee].node].name)`" }
    if let channel = graph[step].verb.output { return "\(actor) sends to `\(graph[channel].name)`" }
    return "\(actor) does `\(graph[step].label)`"
  }
}

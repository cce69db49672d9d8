import Primitives
import ProgressGraph

/// The steps that run when nothing goes wrong and nothing is left to chance: those reached from the roots without
/// passing an `undo`, an `else`, an `on_error` or a branch of a `choose`.
///
/// A step restricted by `when` is on the main path once its event is published there.
struct MainPath {
  private struct Event: Hashable {
    var channel: ChannelID
    var name: NameID
  }
  private struct Expected: Hashable {
    var handler: HandlerID
    var event: NameID
  }

  private let graph: Graph
  private let design: GraphIndex
  /// Indexed by step: the first step behind its nested ones.
  private var ends: [Int]
  private var isReached: [Bool]
  private var events: Set<Event> = []
  private var expecting: [Expected: [Int]] = [:]
  private var handlersToDo: [HandlerID] = []
  private var stepsToDo: [Int] = []

  /// Indexed by step.
  private(set) var steps: [Bool]

  /// - Parameter roots: the handlers that start by themselves.
  init(_ design: GraphIndex, roots: [HandlerID]) {
    graph = design.graph
    self.design = design
    ends = Array(1..<(graph.steps.count + 1))
    isReached = Array(repeating: false, count: graph.handlers.count)
    steps = Array(repeating: false, count: graph.steps.count)
    for index in graph.steps.indices.reversed() {
      if let parent = graph.steps[index].parent { ends[parent.index] = max(ends[parent.index], ends[index]) }
    }
    for root in roots { reach(root) }
    while true {
      if let handler = handlersToDo.popLast() {
        // The steps of a handler are contiguous.
        guard let first = graph[handler].steps.first, let last = graph[handler].steps.last else { continue }
        walk(first.index..<ends[last.index], handler)
      } else if let step = stepsToDo.popLast() {
        walk(step..<ends[step], graph.steps[step].handler)
      } else {
        break
      }
    }
  }

  private mutating func reach(_ handler: HandlerID) {
    guard !isReached[handler.index] else { return }
    isReached[handler.index] = true
    handlersToDo.append(handler)
  }

  private mutating func walk(_ range: Range<Int>, _ handler: HandlerID) {
    var index = range.lowerBound
    while index < range.upperBound {
      let step = graph.steps[index]
      if !design[StepID(index)].isCertain {
        index = ends[index]
      } else if let event = step.when, !steps[index], !hears(event, handler) {
        expecting[Expected(handler: handler, event: event), default: []].append(index)
        index = ends[index]
      } else {
        steps[index] = true
        follow(StepID(index))
        index += 1
      }
    }
  }

  private func hears(_ event: NameID, _ handler: HandlerID) -> Bool {
    graph[handler].channels.flatMap { [$0] + graph[$0].subscriptions }
      .contains { events.contains(Event(channel: $0, name: event)) }
  }

  private mutating func follow(_ step: StepID) {
    for handler in design.receivers(of: step) { reach(handler) }
    guard let channel = graph[step].verb.output, let name = graph[step].verb.event,
      events.insert(Event(channel: channel, name: name)).inserted
    else { return }
    for handler in design.receivers(of: step) {
      stepsToDo += expecting.removeValue(forKey: Expected(handler: handler, event: name)) ?? []
    }
  }
}

public import Primitives
public import ProgressGraph
import Text

/// M8: how long work takes at its slowest, and after how long a caller has its answer.
public struct SlowestAnswer: CouplingMetric {
  public static let card = MetricCard(
    id: "M8", theme: .runtime, title: "worst-case latency",
    definition: """
      A handler's worst-case time, if every downstream call takes as long as its caller allows. The caller waits only \
      for the steps before the `reply`. An engine's automatic retries are for outages and do not count.
      """,
    formula: "W(v) = latency(v) + sum of attempts x min(timeout, W(u)) + backoffs; of parallel branches the slowest",
    advice: """
      Make timeouts shorter at each level down, and leases longer than the work. Otherwise callers give up on work \
      that then succeeds.
      """,
    source: "deadline propagation as in B. Beyer et al., *Site Reliability Engineering* (2016), chapter 22")

  /// Indexed by handler, all of its work; nil is for ever.
  public let work: [SimDuration?]
  /// Indexed by handler, until its caller has the answer.
  public let answer: [SimDuration?]

  /// A call whose time-out ends before the slowest answer.
  public struct Impatience: Equatable, Sendable {
    public var call: WiredCall
    public var timeout: SimDuration
    /// Nil is for ever.
    public var answer: SimDuration?
  }
  /// In the order of the file.
  public let impatient: [Impatience]

  package init(_ wiring: Wiring) {
    let graph = wiring.graph
    let calls = Arcs(vertices: graph.handlers.count, wiring.calls.map { ($0.caller.index, $0.callee.index) })
    let components = Components(calls)
    var clock = HandlerClock(graph)
    for component in 0..<components.count {
      // Inside a circle nobody's answer is known yet, and every wait ends at its time-out.
      for handler in components[component] { clock.measure(HandlerID(handler)) }
    }
    (work, answer) = (clock.work, clock.answer)
    impatient = wiring.calls.compactMap { call in
      // A durable caller gives up on each attempt, unless a late reply counts.
      guard case .call(let verb) = graph[call.step].verb,
        call.isSynchronous || call.isAwaited && verb.lateResult == .ignored && graph[call.to].work != .durable
      else { return nil }
      let answer = clock.answer[call.callee.index]
      guard answer ?? .forever > verb.timeout else { return nil }
      return Impatience(call: call, timeout: verb.timeout, answer: answer)
    }
  }

  /// The slowest handler of a node; nil is for ever.
  public func work(of node: NodeID, in graph: Graph) -> SimDuration? {
    HandlerClock.slowest(graph[node].handlers.map { work[$0.index] })
  }

  public func value(in graph: Graph) -> MetricValue {
    .each(graph.nodeIDs, of: graph) { node in work(of: node, in: graph).map { .number($0.milliseconds) } ?? .nothing }
  }

  public func reading(in graph: Graph) -> MetricReading {
    let slowest = graph.workflow.start.map { work(of: $0, in: graph) } ?? .zero
    let figure = slowest?.words ?? "unbounded"
    guard let first = impatient.first else {
      return MetricReading(figure, .good, "No caller times out before the slowest reply.")
    }
    let answer = first.answer.map { "can take \($0.words)" } ?? "may never come"
    let others = impatient.count == 1 ? "" : "; \(counted(impatient.count - 1, "other call")) can time out too"
    return MetricReading(
      figure, .bad,
      "\(graph[first.call.from].name) times out on \(graph[first.call.to].name) after \(first.timeout.words), but the "
        + "reply \(answer)\(others)."
    )
  }
}

/// Adds up the steps of handlers; those that they call have been measured before.
private struct HandlerClock {
  private let graph: Graph
  private(set) var work: [SimDuration?]
  private(set) var answer: [SimDuration?]

  init(_ graph: Graph) {
    self.graph = graph
    work = Array(repeating: nil, count: graph.handlers.count)
    answer = work
  }

  mutating func measure(_ id: HandlerID) {
    let latency = graph[graph[id].node].latency.typical
    let steps = graph[id].steps
    let total = sum(latency, time(of: steps))
    let reply = steps.firstIndex { if case .reply = graph[$0].verb { true } else { false } }
    work[id.index] = total
    answer[id.index] = reply.map { sum(latency, time(of: Array(steps[..<$0]))) } ?? total
  }

  /// A branch of a row that ends the handler takes the place of the steps behind it; any other is added to them.
  private func time(of steps: [StepID]) -> SimDuration? {
    steps.reversed().reduce(.zero) { rest, step in
      guard let access = graph[step].row else { return sum(time(of: step), rest) }
      let branches = access.branches.map { sum(time(of: $0), graph.ends($0) ? .zero : rest) }
      return Self.slowest(branches + [rest])
    }
  }

  private func time(of id: StepID) -> SimDuration? {
    let verb = graph[id].verb
    let nested = Self.slowest(graph.inlineBlocks(of: id).map { time(of: $0.steps) })
    if case .compute(let takes) = verb { return takes.typical }
    if case .call(let call) = verb { return call.isAwaited ? sum(time(of: call, at: id), nested) : .zero }
    if case .wait(let wait) = verb { return sum(wait.limit, nested) }
    // Strands run at the same time, and the turns of a loop one after the other.
    return verb.forks ? nested : nested.map { $0 * Int64(verb.iterations ?? 1) }
  }

  private func time(of call: Call, at step: StepID) -> SimDuration? {
    guard let attempts = graph.ordinaryAttempts(of: step) else { return nil }
    let one = answer[call.handler.index].map { min(call.timeout, $0) } ?? call.timeout
    return graph.duration(of: step, attempts: attempts, each: one)
  }

  static func slowest(_ times: [SimDuration?]) -> SimDuration? {
    times.reduce(.zero) { slowest, time in
      guard let slowest, let time else { return nil }
      return max(slowest, time)
    }
  }

  private func sum(_ left: SimDuration?, _ right: SimDuration?) -> SimDuration? {
    guard let left, let right else { return nil }
    return left + right
  }
}

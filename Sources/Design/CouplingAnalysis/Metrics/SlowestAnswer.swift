public import Primitives
public import ProgressGraph
import Text

/// M8: how long work takes at its slowest, and after how long a caller has its answer.
public struct SlowestAnswer: CouplingMetric {
  public static let card = MetricCard(
    id: "M8", theme: .runtime, title: "worst-case latency",
    definition: """
      A handler's worst-case time, if every downstream call uses all its attempts, each as long as the callee's worst \
      case or the timeout, whichever is shorter. The caller waits only for the steps before the `reply`. An engine's \
      automatic retries are for outages and do not count.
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
struct HandlerClock {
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
    work[id.index] = total
    answer[id.index] = steps.contains(where: replies) ? sum(latency, time(untilReplyIn: steps, then: .zero)) : total
    if graph.serverReply(of: id) != nil { answer[id.index] = .zero }
  }

  /// True for a `reply`, and for a step that has one in a branch or a body. Loops and fan-outs count as a whole.
  private func replies(_ step: StepID) -> Bool {
    let verb = graph[step].verb
    guard !verb.forks, verb.iterations == nil, !verb.isTransaction else { return false }
    return verb.category == .reply || graph.inlineBlocks(of: step).contains { $0.steps.contains(where: replies) }
  }

  /// - Parameter last: the time from the end of the steps to the answer, for a path on which they give none.
  private func time(untilReplyIn steps: [StepID], then last: SimDuration?) -> SimDuration? {
    graph.inliningPlainBlocks(steps).reversed().reduce(last) { rest, step in
      let verb = graph[step].verb
      guard replies(step) else { return time(of: [step], then: rest) }
      if verb.category == .reply { return .zero }
      let blocks = graph.inlineBlocks(of: step)
      let paths = blocks.filter { $0.kind != .body }.map {
        time(untilReplyIn: $0.steps, then: graph.ends($0.steps) ? .zero : rest)
      }
      if case .block(let block) = verb {
        let one = time(untilReplyIn: block.steps, then: .zero)
        let alwaysReplies = graph.inliningPlainBlocks(block.steps).contains { graph[$0].verb.category == .reply }
        if alwaysReplies, one == .zero { return .zero }
        let canGoOn = !alwaysReplies || block.onError == .ignore
        return sum(time(ofAttemptsAt: step, each: one), Self.slowest(paths + (canGoOn ? [rest] : [])))
      }
      let takesBranch = verb.isGroup || graph[step].readsRow || !verb.arms.isEmpty && verb.callee == nil
      return sum(time(beforeBranchesOf: step), Self.slowest(paths + (takesBranch ? [] : [rest])))
    }
  }

  private func time(beforeBranchesOf id: StepID) -> SimDuration? {
    if case .call(let call) = graph[id].verb, call.isAwaited { return time(of: call, at: id) }
    return if case .wait(let wait) = graph[id].verb { wait.limit } else { .zero }
  }

  /// A branch of a row that ends the handler takes the place of the steps behind it; any other is added to them.
  func time(of steps: [StepID], then last: SimDuration? = .zero) -> SimDuration? {
    graph.inliningPlainBlocks(steps).reversed().reduce(last) { rest, step in
      guard let access = graph[step].row else { return sum(time(of: step), rest) }
      let branches = access.branches.map { sum(time(of: $0), graph.ends($0) ? .zero : rest) }
      return Self.slowest(branches + [rest])
    }
  }

  private func time(of id: StepID) -> SimDuration? {
    let verb = graph[id].verb
    let nested = Self.slowest(graph.inlineBlocks(of: id).filter { $0.kind != .body }.map { time(of: $0.steps) })
    if case .block(let block) = verb {
      let one = min(time(of: block.steps) ?? .forever, graph.serverTimeout(of: id) ?? .forever)
      return sum(time(ofAttemptsAt: id, each: one), nested)
    }
    if case .compute(let takes) = verb { return takes.typical }
    if case .call(let call) = verb { return call.isAwaited ? sum(time(of: call, at: id), nested) : .zero }
    if case .wait(let wait) = verb { return sum(wait.limit, nested) }
    // Strands run at the same time, and the turns of a loop one after the other.
    return verb.forks ? nested : nested.map { $0 * Int64(verb.iterations ?? 1) }
  }

  private func time(of call: Call, at step: StepID) -> SimDuration? {
    let one = answer[call.handler.index].map { min(call.timeout, $0) } ?? call.timeout
    return time(ofAttemptsAt: step, each: one)
  }

  /// All attempts at a call or a block, up to its `within`.
  private func time(ofAttemptsAt step: StepID, each: SimDuration?) -> SimDuration? {
    let all = graph.ordinaryAttempts(of: step).flatMap {
      graph.duration(of: step, attempts: $0, each: each ?? .forever)
    }
    return min(all ?? .forever, graph[step].within ?? .forever).finite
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

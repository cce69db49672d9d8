import Documents
import Primitives
import ProgressGraph

/// Applies the settings of a durable node that depend on its steps.
extension GraphAssembly {
  mutating func applyEngine(toStepsOf node: NodeID) {
    let keys = settings(of: node)
    let (resumesAtCheckpoint, lacksTimeout) = (
      keys["resume"]?.text == "checkpoint", keys.traits.assumesTimeout && keys.written["timeout"] == nil
    )
    guard graph[node].work == .durable, resumesAtCheckpoint || lacksTimeout else { return }
    let steps = graph.stepIDs.filter { graph[graph[$0].handler].node == node }
    if lacksTimeout { fitTimeouts(of: node, to: steps) }
    guard resumesAtCheckpoint else { return }
    for list in graph[node].handlers.map({ graph[$0].steps }) + steps.flatMap(lists) { unrecord(beforeWaitsIn: list) }
  }

  // MARK: `resume: checkpoint`

  /// Marks the steps between a `checkpoint` and a wait as not journaled, because the workflow runs them again after the
  /// wait. A fan-out counts as a checkpoint, and so does a `choose` unless a branch starts with a wait.
  private mutating func unrecord(beforeWaitsIn list: [StepID]) {
    var isBeforeWait = false
    for id in list.reversed() {
      let verb = graph[id].verb
      if verb.category == .wait {
        isBeforeWait = true
      } else if verb == .checkpoint || verb.forks {
        isBeforeWait = false
      } else if case .choose = verb {
        isBeforeWait = lists(in: id).contains(where: waitsFirst)
      } else if isBeforeWait, verb.hasSideEffect || verb.category == .query, sources.steps[id.index]["recorded"] == nil
      {
        graph.steps[id.index].isRecorded = false
      }
    }
  }

  /// True if these steps reach a `wait` before any checkpoint.
  private func waitsFirst(_ list: [StepID]) -> Bool {
    for id in list {
      if case .wait = graph[id].verb { return true }
      if case .choose = graph[id].verb { return lists(in: id).contains(where: waitsFirst) }
      if graph[id].verb == .checkpoint || graph[id].verb.forks { return false }
    }
    return false
  }

  private func lists(in id: StepID) -> [[StepID]] { graph.inlineBlocks(of: id).map(\.steps) }

  // MARK: Assumed timeouts

  /// Raises each timeout that the file omits to at least twice the step's duration, so a guess never fails a design.
  private mutating func fitTimeouts(of node: NodeID, to steps: [StepID]) {
    var known: [HandlerID: SimDuration] = [:]
    let latency = graph[node].latency.typical
    for id in steps {
      if case .call(var call) = graph[id].verb {
        guard sources.steps[id.index]["timeout"] == nil else { continue }
        call.timeout = max(call.timeout, (latency + time(of: id, depth: 0, known: &known)) * 2)
        graph.steps[id.index].verb = .call(call)
      } else {
        let work = if case .compute(let takes) = graph[id].verb { takes.typical } else { latency }
        graph.nodes[node.index].stepTimeout = max(graph[node].stepTimeout, work * 2)
      }
    }
  }

  /// How deep a duration estimate follows calls and nested steps. Deeper work and cyclic calls count as zero time.
  private static var deepestWork: Int { 32 }

  private func time(of id: StepID, depth: Int, known: inout [HandlerID: SimDuration]) -> SimDuration {
    guard depth < Self.deepestWork else { return .zero }
    func sum(_ steps: [StepID]) -> SimDuration {
      steps.reduce(.zero) { $0 + time(of: $1, depth: depth + 1, known: &known) }
    }
    let verb = graph[id].verb
    if case .compute(let takes) = verb { return takes.typical }
    if case .call(let call) = verb {
      guard call.isAwaited else { return .zero }
      if let time = known[call.handler] { return time }
      known[call.handler] = .zero
      let time = graph[call.target].latency.typical + sum(graph[call.handler].steps)
      known[call.handler] = time
      return time
    }
    let longest = lists(in: id).map(sum).max() ?? .zero
    if case .wait(let wait) = verb { return (wait.limit ?? .zero) + longest }
    return if case .choose(let choose) = verb { longest * Int64(choose.loop ?? 1) } else { longest }
  }
}

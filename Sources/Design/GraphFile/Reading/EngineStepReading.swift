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
    for list in graph[node].handlers.map({ graph[$0].steps }) + steps.flatMap(lists) {
      // An activity restarts as a whole: see `restartsAfterWait`.
      if list.first.flatMap(graph.activity(around:)) == nil { unrecord(beforeWaitsIn: list) }
    }
  }

  // MARK: `resume: checkpoint`

  /// Marks the steps between a `checkpoint` and a wait as not journaled, because the workflow runs them again after the
  /// wait. A fan-out or a block counts as a checkpoint, and so does a `choose` unless a branch starts with a wait.
  private mutating func unrecord(beforeWaitsIn list: [StepID], waitFollows: Bool = false) {
    var isBeforeWait = waitFollows
    for id in list.reversed() {
      let verb = graph[id].verb
      // Branching on an answer is no checkpoint, so the steps of an arm belong with those around it.
      for arm in verb.arms where isBeforeWait { unrecord(beforeWaitsIn: arm.steps, waitFollows: true) }
      if verb.arms.contains(where: { waitsFirst($0.steps) }) { isBeforeWait = true }
      if verb.category == .wait {
        isBeforeWait = true
      } else if isCheckpoint(verb) {
        isBeforeWait = false
      } else if case .choose = verb {
        isBeforeWait = lists(in: id).contains(where: waitsFirst)
      } else if isBeforeWait, sources.steps[id.index]["recorded"] == nil {
        unrecord(id)
      }
    }
  }

  private mutating func unrecord(_ id: StepID) {
    let verb = graph[id].verb
    // With `dedup`, the database would skip the transaction anyway.
    if case .transaction(_, dedup: false) = verb, graph[id].isRecorded {
      graph.steps[id.index].isRecorded = false
      graph.stepsJournaledByRelease5.append(id)
    } else if verb.hasSideEffect || verb.category == .query {
      graph.steps[id.index].isRecorded = false
      graph.stepsJournaledByRelease5.removeAll { $0 == id }
    }
  }

  /// True if these steps reach a `wait` before any checkpoint.
  private func waitsFirst(_ list: [StepID]) -> Bool {
    for id in list {
      if case .wait = graph[id].verb { return true }
      if case .choose = graph[id].verb { return lists(in: id).contains(where: waitsFirst) }
      if graph[id].verb.arms.contains(where: { waitsFirst($0.steps) }) { return true }
      if isCheckpoint(graph[id].verb) { return false }
    }
    return false
  }

  private func isCheckpoint(_ verb: Verb) -> Bool { verb == .checkpoint || verb.forks || verb.isBlock }

  private func lists(in id: StepID) -> [[StepID]] { graph.inlineBlocks(of: id).map(\.steps) }

  // MARK: Assumed timeouts

  /// Raises each timeout that the file omits to at least twice the step's duration, so a guess never fails a design.
  private mutating func fitTimeouts(of node: NodeID, to steps: [StepID]) {
    var known: [HandlerID: SimDuration] = [:]
    let latency = graph[node].latency.typical
    for id in steps {
      if case .call(var call) = graph[id].verb {
        guard sources.steps[id.index]["timeout"] == nil else { continue }
        call.timeout = max(call.timeout, (latency + time(of: call, depth: 0, known: &known)) * 2)
        graph.steps[id.index].verb = .call(call)
      } else if case .block(var block) = graph[id].verb {
        guard sources.steps[id.index]["timeout"] == nil else { continue }
        block.timeout = max(block.timeout, (latency + time(of: block.steps, depth: 0, known: &known)) * 2)
        graph.steps[id.index].verb = .block(block)
      } else {
        let work = if case .compute(let takes) = graph[id].verb { takes.typical } else { latency }
        graph.nodes[node.index].stepTimeout = max(graph[node].stepTimeout, work * 2)
      }
    }
  }

  /// How deep a duration estimate follows calls and nested steps. Deeper work and cyclic calls count as zero time.
  private static var deepestWork: Int { 32 }

  private func time(of steps: [StepID], depth: Int, known: inout [HandlerID: SimDuration]) -> SimDuration {
    steps.reduce(.zero) { $0 + time(of: $1, depth: depth + 1, known: &known) }
  }

  private func time(of call: Call, depth: Int, known: inout [HandlerID: SimDuration]) -> SimDuration {
    guard call.isAwaited else { return .zero }
    if let time = known[call.handler] { return time }
    known[call.handler] = .zero
    let total = graph[call.target].latency.typical + time(of: graph[call.handler].steps, depth: depth, known: &known)
    known[call.handler] = total
    return total
  }

  private func time(of id: StepID, depth: Int, known: inout [HandlerID: SimDuration]) -> SimDuration {
    guard depth < Self.deepestWork else { return .zero }
    let verb = graph[id].verb
    if case .compute(let takes) = verb { return takes.typical }
    let nested = verb.callee == nil ? lists(in: id) : verb.arms.map(\.steps)
    let times = nested.map { time(of: $0, depth: depth, known: &known) }
    if verb.isBlock { return times[0] + (times.dropFirst().max() ?? .zero) }
    let longest = times.max() ?? .zero
    if case .call(let call) = verb { return time(of: call, depth: depth, known: &known) + longest }
    if case .wait(let wait) = verb {
      let usual = wait.isFromOutside ? graph.responseTime(at: id) : .zero
      return (wait.limit ?? graph.timeLimit(ofWait: id) ?? usual) + longest
    }
    return if case .choose(let choose) = verb { longest * Int64(choose.loop ?? 1) } else { longest }
  }
}

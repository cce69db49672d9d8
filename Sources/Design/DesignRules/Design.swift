import CouplingAnalysis
import Primitives
import ProgressGraph

/// What a rule looks at: a graph, its index and metrics, and the questions that several rules ask.
struct Design: Sendable {
  let graph: Graph
  let index: GraphIndex
  let coupling: RuleMetrics
  /// By handler: why one trigger can start it twice; nil where nothing does.
  private(set) var repetitions: [Repetition?] = []

  init(_ graph: Graph) {
    self.graph = graph
    coupling = RuleMetrics(graph)
    index = coupling.wiring.index
    repetitions = findRepetitions()
  }

  var guards: RowGuards { coupling.wiring.guards }
  var sweeps: Sweeps { coupling.wiring.sweeps }

  func node(of step: StepID) -> Node { graph[graph[graph[step].handler].node] }
  func node(of handler: HandlerID) -> Node { graph[graph[handler].node] }

  /// Where the file says what starts a handler, and how it reads.
  func trigger(of handler: HandlerID) -> Place {
    graph[handler].name == nil ? .node(graph[handler].node, key: "trigger") : .handler(handler)
  }

  /// True for a call whose caller holds a thread until it is answered.
  func isWaiting(_ step: StepID) -> Bool {
    guard case .call(let call) = graph[step].verb else { return false }
    return call.isAwaited && node(of: step).work != .durable
  }

  /// The first call from one node to another that the caller waits for.
  func waitingCall(from caller: NodeID, to target: NodeID) -> StepID? {
    for handler in graph[caller].handlers {
      for step in index.steps(of: handler) {
        if case .call(let call) = graph[step].verb, call.target == target, call.isAwaited { return step }
      }
    }
    return nil
  }

  /// True if both steps can take effect for one trigger.
  func canBothRun(_ left: StepID, _ right: StepID) -> Bool {
    if index.areForDifferentEvents(left, right) { return false }
    // The `else` of a write runs only if the write was refused.
    let refusal = graph[min(left, right)].row?.otherwise ?? []
    return !index.excludes(left, right) && !graph.nesting(of: max(left, right)).contains(where: refusal.contains)
  }

  /// The names that an expectation, a waiver or a run can call the step's effect by; nil for a step without one.
  func effectName(of step: StepID) -> String? {
    graph[step].effect.map { graph[$0] } ?? graph[step].verb.output.map { graph[$0].name }
  }

  /// True for an effect, a message or a call: skipping it loses something.
  func bearsWork(_ step: StepID) -> Bool { effectName(of: step) != nil || graph[step].isCall }

  /// Everything that an expectation can call the step's effect by.
  func names(of step: StepID) -> [String] {
    guard let name = effectName(of: step) else { return [] }
    if let event = graph[step].verb.event { return [name, graph[event]] }
    return [name]
  }
}

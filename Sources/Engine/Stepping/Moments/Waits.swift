import MachineContract
import Primitives
import ProgressGraph
import Properties

/// Who waits for whom at a moment, by the work in hand.
struct Waits {
  private struct Wait: Equatable {
    var waiter: NodeID
    var target: StepProgress.Wait
    var signals: [NameID]
  }
  private struct Turn: Equatable {
    var node: NodeID
    /// Without items until the work has arrived.
    var lineage: Lineage
    var isRunning: Bool
  }
  /// Each pair once, in the order of the work.
  private var waits: [Wait] = []
  /// At nodes with `serial`: the work that has its turn, and the work that has yet to get it.
  private var turns: [Turn] = []
  private let graph: Graph

  init(_ workflows: [WorkflowProgress], in graph: Graph) {
    self.graph = graph
    for workflow in workflows {
      for work in workflow.works { add(work, of: workflow.root) }
    }
  }

  private mutating func add(_ work: WorkProgress, of root: UInt64) {
    let node = graph[work.handler].node
    if graph[node].isSerial, [.running, .requested, .stored, .interrupted].contains(work.state) {
      turns.append(
        Turn(node: node, lineage: work.unit?.lineage ?? Lineage(root: root), isRunning: work.state == .running))
    }
    for step in work.steps {
      if work.state == .running, step.state == .running, let target = step.waitsFor,
        !waits.contains(where: { $0.waiter == node && $0.target == target })
      {
        waits.append(Wait(waiter: node, target: target, signals: graph[step.step].verb.awaitedSignals))
      }
      for below in step.below { add(below, of: root) }
    }
  }

  /// The triggers whose work a node with `serial` is running, or has yet to run.
  func lineages(at node: NodeID, isRunning: Bool) -> [Lineage] {
    turns.filter { $0.node == node && $0.isRunning == isRunning }.map(\.lineage)
  }

  /// What a node cannot go on without, by name.
  func targets(of node: NodeID) -> [String] {
    waits.filter { $0.waiter == node }.map { wait in
      switch wait.target {
      case .node(let target): graph[target].name
      case .channel(let channel): graph[channel].name
      case .signal: "the signal " + wait.signals.map { graph[$0] }.joined(separator: " or ")
      case .timer: "its timer"
      }
    }
  }

  /// Whoever waits for a place, and whoever waits for those, by name; the nearest first.
  func waiters(for place: Edge.End) -> [String] {
    var reached = [place]
    var next = 0
    while next < reached.count {
      for wait in waits where wait.target.place == reached[next] && !reached.contains(.node(wait.waiter)) {
        reached.append(.node(wait.waiter))
      }
      next += 1
    }
    return reached.dropFirst().map { graph.name(of: $0) }
  }
}

extension StepProgress.Wait {
  fileprivate var place: Edge.End? {
    switch self {
    case .node(let node): .node(node)
    case .channel(let channel): .channel(channel)
    case .signal, .timer: nil
    }
  }
}

import GraphNodes
import LabEngine
import MachineContract
package import Primitives
package import ProgressGraph
import Tracing

/// What each node and channel does for all requests of a run together.
package struct PlaceTally: Sendable {
  package struct Effect: Sendable {
    package let name: NameID
    package fileprivate(set) var isCompensation = false
    /// The steps that applied it, ascending.
    fileprivate var steps: [Int] = []

    package func count(at step: Int) -> Int { steps.countOfPrefix { $0 <= step } }
  }

  /// Indexed by node: its writes and effects, in the order of the file.
  package private(set) var effects: [[Effect]]
  /// Indexed by node: the steps from which its attempts fail and succeed in turn, beginning with a failure.
  private var turns: [[Int]]
  /// For lookup only.
  private var backlogs: [Edge.End: Int] = [:]

  init(_ graph: Graph) {
    turns = graph.nodes.map { _ in [] }
    var names: [[NameID]] = graph.nodes.map { _ in [] }
    for step in graph.steps {
      if let name = step.verb.ownEffect { names[graph[step.handler].node.index].append(name) }
    }
    effects = names.map { $0.withoutRepeats.map { Effect(name: $0) } }
  }

  mutating func record(_ observation: WorkObservation, at step: Int, in graph: Graph) {
    if case .failed(let unit, _, _) = observation, !hasFailed(unit.node, at: step) {
      turns[unit.node.index].append(step)
    } else if case .finished(let unit) = observation, hasFailed(unit.node, at: step) {
      turns[unit.node.index].append(step)
    } else if case .effect(let effect) = observation {
      let node = effect.unit.node.index
      guard let position = effects[node].firstIndex(where: { $0.name == graph[effect.step].verb.ownEffect }) else {
        return
      }
      effects[node][position].steps.append(step)
      effects[node][position].isCompensation = effect.isCompensation
    }
  }

  /// Call it where the run stands still, so that work which only passes through does not count.
  mutating func measureBacklogs(in track: LabTrack) {
    let deployment = track.execution.deployment
    for channel in deployment.graph.channelIDs {
      guard let count = deployment.brokers[channel.index].flatMap(track.backlog) else { continue }
      backlogs[.channel(channel)] = max(count, mostWaiting(at: .channel(channel)))
    }
    for node in deployment.graph.nodeIDs where deployment.graph[node].work == .durable {
      backlogs[.node(node)] = max(track.tally.nodes[node.index].running, mostWaiting(at: .node(node)))
    }
  }

  /// True if the latest of its attempts to end has failed.
  package func hasFailed(_ node: NodeID, at step: Int) -> Bool {
    !turns[node.index].countOfPrefix { $0 <= step }.isMultiple(of: 2)
  }

  /// The most records that wait in a channel, or runs in a durable node.
  package func mostWaiting(at place: Edge.End) -> Int { backlogs[place] ?? 0 }
}

extension Array {
  /// Precondition: the elements that match come first. Cost: logarithmic.
  func countOfPrefix(where matches: (Element) -> Bool) -> Int {
    var low = 0
    var high = count
    while low < high {
      let middle = (low + high) / 2
      if matches(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

import GraphNodes
import LabEngine
public import Primitives
public import ProgressGraph

/// One short disturbance of a system under load: a fault on a node or link, or twice the load.
public struct Disturbance: Equatable, Sendable {
  public enum Kind: Equatable, Sendable {
    case pause, slow, crash, down, spike
    /// A network partition between the disturbance's own target (`place`) and this one.
    case cut(String)
    /// A fault that the user gave, with its own injection point and length.
    case given(Fault)
  }

  public let kind: Kind
  /// The name of what is disturbed, such as `pay`, `pay/1` or `orders/broker`; empty for a spike or a user's fault.
  public let place: String
  public var length = SimDuration.seconds(10)
  /// The node or broker that is disturbed, or both ends of a network partition.
  var targets: [FaultTarget] = []
  var instance: Int?

  static func all(in graph: Graph) -> [Disturbance] {
    let name: (FaultTarget) -> String = FaultText(graph: graph).name
    var disturbances: [Disturbance] = []
    for id in graph.nodeIDs where graph[id].kind != .client && !graph[id].isManaged {
      for instance in [nil] + (graph[id].instances > 1 ? [1] : []) {
        let place = graph[id].name + (instance.map { "/\($0)" } ?? "")
        // An instance without a machine of its own can only crash.
        let hasMachine = instance == nil || graph[id].machineCount > 1
        let stalls: [(Kind, Int64)] = hasMachine ? [(.pause, 10), (.slow, 10), (.down, 10), (.pause, 1)] : []
        disturbances += (stalls + [(.crash, 1)]).map {
          Disturbance(kind: $0, place: place, length: .seconds($1), targets: [.node(id)], instance: instance)
        }
      }
    }
    for edge in graph.edges() where edge.from != edge.to {
      guard let from = graph.target(at: edge.from), let to = graph.target(at: edge.to),
        !disturbances.contains(where: { $0.targets == [from, to] || $0.targets == [to, from] })
      else { continue }
      disturbances.append(Disturbance(kind: .cut(name(to)), place: name(from), targets: [from, to]))
    }
    for broker in graph.channelIDs.compactMap({ graph.target(at: .channel($0)) }) where !graph.isOnPlatform {
      disturbances.append(Disturbance(kind: .crash, place: name(broker), length: .seconds(1), targets: [broker]))
    }
    return disturbances + [Disturbance(kind: .spike, place: "")]
  }

  /// The fault that causes this disturbance; nil for a spike.
  func fault(at start: SimDuration, in deployment: Deployment) -> Fault? {
    let fault: FaultKind
    switch (kind, targets.first) {
    case (.given(let given), _): return given
    case (.pause, let target?): fault = .pause(target, for: length)
    case (.crash, let target?): fault = .crash(target, restart: length, disk: .keep)
    case (.slow, .node(let node)): fault = .slow(node, by: .seconds(1), for: length)
    case (.down, .node(let node)): fault = .down(node, for: length)
    case (.cut, let target?): fault = .partition(target, targets[1], oneWay: false, for: length)
    case (.spike, _), (.slow, _), (.down, _), (_, nil): return nil
    }
    var injected = Fault(kind: fault, point: .at(.start + start), text: "")
    injected.instance = instance
    injected.text = FaultText(graph: deployment.graph).text(of: injected)
    return injected
  }
}

extension Graph {
  /// The fault target for a node or channel; nil for tables and dead-letter queues, whose brokers carry no load.
  fileprivate func target(at end: Edge.End) -> FaultTarget? {
    switch end {
    case .node(let node): .node(node)
    case .channel(let id): self[id].kind != .table && self[id].parksFor == nil ? .channel(id) : nil
    }
  }
}

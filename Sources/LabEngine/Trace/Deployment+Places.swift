import GraphNodes
import Primitives
import ProgressGraph

/// From machines back to the nodes and channels of the file. What a deployment adds, the engine, has no place there.
extension Deployment {
  /// The place that a machine stands for; nil for replicas.
  func place(of machine: MachineID) -> Edge.End? {
    if let channel = brokers.firstIndex(of: machine) { return place(of: .channel(ChannelID(channel))) }
    return machine.index < graph.nodes.count ? .node(NodeID(raw: machine.raw)) : nil
  }

  func place(of log: LogOwner) -> Edge.End? {
    switch log {
    case .channel(let channel), .table(let channel): channel == engine ? nil : .channel(channel)
    case .journal(let node): .node(node)
    }
  }

  /// The place that a machine stands for, or whose log it holds.
  func owner(of machine: MachineID) -> Edge.End? {
    guard machine.index >= firstReplica else { return place(of: machine) }
    return placements.first { $0.replicas.contains(machine) }.flatMap { place(of: $0.owner) }
  }
}

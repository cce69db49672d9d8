package import GraphNodes
package import Primitives
package import ProgressGraph
package import Results

/// Maps simulated machines to the graph file's nodes and channels. The implicit workflow engine maps to neither.
extension Deployment {
  package var allMachines: [MachineID] { (0..<machineCount).map { MachineID($0) } }

  /// For a machine that runs an instance of a node, that node's first machine. Any other machine is returned as is.
  package func firstInstance(of machine: MachineID) -> MachineID { node(at: machine).map(self.machine) ?? machine }

  /// The node or channel that a machine represents; nil for replicas.
  package func place(of machine: MachineID) -> Edge.End? {
    if let channel = channel(at: machine) { return place(of: .channel(channel)) }
    return node(at: machine).map { .node($0) }
  }

  package func place(of log: LogOwner) -> Edge.End? {
    switch log {
    case .channel(let channel), .table(let channel): channel == engine ? nil : .channel(channel)
    case .journal(let node): .node(node)
    }
  }

  /// Nil for any other machine, and for an ideal log.
  package func target(ofReplica machine: MachineID) -> FaultTarget? {
    guard let log = placement(at: machine), !log.isIdeal else { return nil }
    let number = machine.index - log.replicas[0].index + 1
    switch log.owner {
    case .channel(let channel): return channel == engine ? nil : .logReplica(channel, number)
    case .journal(let node): return .journalReplica(node, number)
    case .table: return nil
    }
  }

  /// The name by which a fault refers to this machine. The job that fills a table is named as the table's broker.
  package func address(of machine: MachineID) -> String {
    channel(at: machine).map { "\(graph[$0].name)/broker" } ?? name(of: machine)
  }

  package func lane(of machine: MachineID) -> TraceEvent.Lane {
    TraceEvent.Lane(actor: name(of: machine), place: owner(of: machine))
  }

  /// The node or channel that a machine runs or, for a log replica, the one whose log the machine stores.
  package func owner(of machine: MachineID) -> Edge.End? {
    guard machine.index >= firstReplica else { return place(of: machine) }
    return placement(at: machine).flatMap { place(of: $0.owner) }
  }
}

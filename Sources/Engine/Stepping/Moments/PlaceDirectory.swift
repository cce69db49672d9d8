import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Data on a design's nodes and channels that never changes during a run. Built once per interactive session.
struct PlaceDirectory: Sendable {
  let links: PlaceLinks
  /// Where each node and channel is defined in the graph file; nil if the file is unknown.
  let sources: PlaceSources?
  /// For each channel or journal that has a replicated log, that log's index in `Deployment.placements`.
  let logOfOwner: [Deployment.LogOwner: Int]
  let weakenedLogs: [WeakenedLog]
  /// The node or channel of each machine, by the name that events give the machine.
  let placeOfMachine: [String: Edge.End]

  init(of graph: Graph, _ deployment: Deployment, sources: PlaceSources?) {
    links = PlaceLinks(of: graph)
    self.sources = sources
    logOfOwner = Dictionary(uniqueKeysWithValues: zip(deployment.placements.map(\.owner), 0...))
    weakenedLogs = deployment.weakenedLogs
    let owners = (0..<deployment.machineCount).map { MachineID($0) }.compactMap { machine in
      deployment.owner(of: machine).map { (deployment.name(of: machine), $0) }
    }
    placeOfMachine = Dictionary(owners) { first, _ in first }
  }
}

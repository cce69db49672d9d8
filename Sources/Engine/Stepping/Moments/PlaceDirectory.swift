import GraphNodes
import LabEngine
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

  init(of graph: Graph, _ deployment: Deployment, sources: PlaceSources?) {
    links = PlaceLinks(of: graph)
    self.sources = sources
    logOfOwner = Dictionary(uniqueKeysWithValues: zip(deployment.placements.map(\.owner), 0...))
    weakenedLogs = deployment.weakenedLogs
  }
}

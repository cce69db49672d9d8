import GraphNodes
import LabEngine
import ProgressGraph
import Results

/// What is the same of the places of a design at every step of every branch. Made once for a session.
struct PlaceDirectory: Sendable {
  let links: PlaceLinks
  /// Nil where nobody knows the file.
  let sources: PlaceSources?
  /// Positions among the deployment's placements.
  let logOfOwner: [Deployment.LogOwner: Int]
  let weakenedLogs: [WeakenedLog]

  init(of graph: Graph, _ deployment: Deployment, sources: PlaceSources?) {
    links = PlaceLinks(of: graph)
    self.sources = sources
    logOfOwner = Dictionary(uniqueKeysWithValues: zip(deployment.placements.map(\.owner), 0...))
    weakenedLogs = deployment.weakenedLogs
  }
}

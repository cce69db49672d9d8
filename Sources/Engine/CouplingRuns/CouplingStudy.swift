public import CouplingAnalysis
public import LabEngine
public import Primitives
public import ProgressGraph
public import Results
import Synchronization

/// What each outage and each retry does to a design (docs/coupling.md). What no run has measured is estimated from the
/// metrics.
public final class CouplingStudy: Sendable {
  /// Its blast radii and repeats are the measured ones.
  public let report: CouplingReport
  /// False for the estimate that stands in while the runs are under way.
  public let isFinal: Bool
  /// By place and length, and indexed by node. For lookup only.
  private let outages: [Edge.End: [OutageLength: [ImpactClaim]]]
  private let retries: [NodeID: RetryClaim]
  private let unused: Set<Edge.End>

  /// The runs grow with the square of the nodes and channels.
  public static let mostPlaces = 200

  public init(estimating graph: Graph) {
    report = CouplingReport(graph)
    isFinal = false
    outages = [:]
    retries = [:]
    unused = []
  }

  /// - Parameter pace: gets the number of places done, and of all. After a stop, the rest is estimated.
  public init(
    measuring graph: Graph, _ options: RunOptions, pace: @escaping @Sendable (Int, Int) -> Pace = { _, _ in .goOn }
  ) {
    let places = graph.outagePlaces
    var outages: [Edge.End: [OutageLength: [ImpactClaim]]] = [:]
    var radii: [NodeID: OutageRadius] = [:]
    let measured = Atomic(0)
    var experiments = Experiments(graph, options) { pace(measured.load(ordering: .relaxed), places.count) }
    var retryRuns = experiments.flatMap(RetryRuns.init)
    for place in places where pace(outages.count, places.count) == .goOn {
      if case .node(let node) = place { retryRuns?.retry(node) }
      guard let brief = experiments?.takeDown(place, for: graph.duration(of: .brief)),
        let long = experiments?.takeDown(place, for: graph.duration(of: .long))
      else { continue }
      outages[place] = [.brief: brief, .long: long]
      measured.store(outages.count, ordering: .relaxed)
      guard case .node(let node) = place else { continue }
      radii[node] = OutageRadius(
        failing: graph.nodeIDs.filter { $0 == node || long[$0.index].isBlocked },
        lagging: graph.nodeIDs.filter {
          !long[$0.index].isBlocked && [.behind, .starved].contains(long[$0.index].impact)
        })
    }
    retryRuns?.finish { pace(max(0, places.count - 1), places.count) }
    report = CouplingReport(graph, measured: radii, repeats: retryRuns?.measured ?? Repeats.Measured())
    isFinal = true
    self.outages = outages
    retries = retryRuns?.claims ?? [:]
    unused = Set(places.filter { experiments?.uses($0) == false })
  }

  public var graph: Graph { report.graph }

  public func isMeasured(_ place: Edge.End) -> Bool { outages[place] != nil }

  /// Indexed by node.
  public func impacts(of place: Edge.End, _ length: OutageLength) -> [ImpactClaim] {
    if let measured = outages[place]?[length] { return measured }
    var claims = Array(repeating: ImpactClaim(), count: graph.nodes.count)
    let radius = report.radius(of: place)
    for node in radius.lagging { claims[node.index].impact = .behind }
    for node in radius.failing where .node(node) != place { claims[node.index].impact = .fails }
    return claims
  }

  public func retry(of node: NodeID) -> RetryClaim {
    var claim = retries[node] ?? RetryClaim(verdict: report.repeats.verdict(on: node))
    claim.isDoubtful = report.repeats.isDoubtful(node)
    return claim
  }

  /// True if only a failure leads to the place, so that its outage alone meets no work.
  public func isUnused(_ place: Edge.End) -> Bool { unused.contains(place) }

  /// Says why a claim about an outage has no run.
  public var estimateWords: String { isFinal ? "Estimate (runs too long)" : "Estimate (measuring)" }
}

extension Graph {
  /// False for a client: without it, nothing happens at all.
  public func canBeDown(_ place: Edge.End) -> Bool {
    if case .node(let id) = place { self[id].kind != .client } else { true }
  }

  /// What a study takes down.
  public var outagePlaces: [Edge.End] {
    (nodeIDs.map { .node($0) } + channelIDs.map { .channel($0) }).filter(canBeDown)
  }

  public func duration(of length: OutageLength) -> SimDuration {
    min(length == .brief ? .seconds(10) : .seconds(600), maxOutage ?? .forever)
  }
}

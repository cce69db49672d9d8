import GraphNodes
package import LabEngine
package import Primitives
package import ProgressGraph
package import Results
package import Searching

/// The outages that a check runs after its search, and what they show.
package struct OutageStudy: Sendable {
  /// The runs without faults with which a study begins. They depend on each other, so one thread makes them.
  package struct Start: Sendable {
    @Boxed fileprivate var graph: Graph
    @Boxed fileprivate var experiments: Experiments?
    @Boxed fileprivate var traffic: OutageTraffic

    package init(of graph: Graph, _ options: RunOptions, pace: @escaping @Sendable () -> Pace) {
      let experiments = Experiments(graph, options, pace: pace)
      let deployment = experiments?.deployment ?? Deployment(graph, logs: options.logs.deployed)
      let runs = JudgedRuns(deployment, seed: options.seed, pace: pace)
      _graph = Boxed(wrappedValue: graph)
      _experiments = Boxed(wrappedValue: experiments)
      _traffic = Boxed(wrappedValue: OutageTraffic(in: graph, runs: runs, canOweWork: experiments?.canOweWork ?? true))
    }

    /// Also makes the run that the first limit under load will probably wait for.
    package func workAhead() { traffic.runLongestLoads() }
  }

  package private(set) var limits = OutageLimits()
  /// Has only the runs that violate an expectation.
  package let tally: SearchTally
  /// As `SearchReport.outageGaps`.
  package private(set) var gaps: [String]

  package init(from start: Start, crew: any Crew) {
    let (graph, experiments) = (start.graph, start.experiments)
    var traffic = start.traffic
    gaps = experiments?.emptyPromises ?? []
    // Nothing flows to a dead-letter queue without another fault.
    let places = graph.outagePlaces.filter { if case .channel(let id) = $0 { graph[id].parksFor == nil } else { true } }
    traffic.rideOut(at: places, crew: crew)
    if let experiments {
      let search = LimitSearch(at: places, experiments, traffic, crew: crew)
      (limits, traffic) = (search.limits, search.traffic)
    } else {
      limits.omitted = places.map(graph.name(of:))
    }
    tally = traffic.runs.tally
    gaps += traffic.takeGaps()
    if traffic.runs.deployment.graph.limitingJitters.contains(.full) {
      gaps.append("outages for the unluckiest request in 1,000, since `jitter: full` has no shortest wait")
    }
  }
}

extension OutageLimits {
  package init(
    measuring graph: Graph, _ options: RunOptions, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable () -> Pace = { .goOn }
  ) {
    self = OutageStudy(from: .init(of: graph, options, pace: pace), crew: crew).limits
  }

  init(measuring places: [Edge.End], in experiments: Experiments, crew: any Crew) {
    let runs = JudgedRuns(experiments.deployment, seed: experiments.seed, pace: experiments.pace)
    let traffic = OutageTraffic(in: experiments.graph, runs: runs, canOweWork: experiments.canOweWork)
    self = LimitSearch(at: places, experiments, traffic, crew: crew).limits
  }

  /// A stored record waits for its broker as it does for its consumer, while a timeout may run for its request.
  mutating func shortenBacklogs(in graph: Graph) {
    let index = GraphIndex(graph)
    for limit in measured where !limit.isChannel && limit.bound == .result && limit.run.load == nil {
      guard limit.request.isAccepted, let channel = index.node(named: limit.place).flatMap(graph.soleSource(of:)),
        let row = measured.firstIndex(where: { $0.isChannel && $0.place == graph[channel].name })
      else { continue }
      // One that is nearly as long has the same cause.
      let known = min(measured[row].length, measured[row].backlog ?? .forever)
      if limit.length + .microseconds(limit.length.microseconds / 10) < known { measured[row].backlog = limit.length }
    }
  }
}

extension Graph {
  /// The node's only trigger, if that is a channel whose records just wait while the node is down.
  fileprivate func soleSource(of node: NodeID) -> ChannelID? {
    let triggers = self[node].handlers.flatMap { self[$0].triggers }
    guard triggers.count == 1, case .channel(let channel) = triggers[0] else { return nil }
    return self[channel].counts != .calls && reader(node, of: channel).resume == .stored ? channel : nil
  }
}

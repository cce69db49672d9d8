import LabEngine
package import Primitives
package import ProgressGraph
package import Stepping
package import Tracing

/// One of two designs that are drawn above each other, with what its whole run has shown.
package struct StackedDesign: Sendable {
  /// What makes a node or channel of one design the same as one of the other.
  package struct Name: Hashable, Sendable {
    let text: String
    let isChannel: Bool
  }

  @Boxed package private(set) var graph: Graph
  package let tally: RunTally
  /// The ends of the run's faults.
  package let faulted: [Edge.End]
  package let anomalies: [PlacedAnomaly]
  /// From the start outwards. A dead-letter queue without a reader is left out: its source shows what it has parked.
  private(set) var places: [Edge.End] = []
  /// For lookup only: the edges that leave each place, and the place before it on a shortest path from a trigger.
  let edges: [Edge.End: [Edge]]
  private var parents: [Edge.End: Edge.End] = [:]

  package init(_ session: LabSession) {
    let graph = session.graph
    let end = session.moment(at: LabPoint(branch: session.point.branch, step: .max))
    let all = graph.edges()
    self.graph = graph
    tally = session.tally
    anomalies = end.anomalies
    faulted = end.faults.flatMap { fault -> [Edge.End] in
      switch fault.site {
      case .place(let place): [place]
      case .link(let from, let to): [from, to]
      }
    }
    edges = Dictionary(grouping: all, by: \.from)
    var seen = Set(graph.deadLettersByChannel().joined().map(Edge.End.channel).filter { edges[$0] == nil })
    let listed = graph.nodeIDs.map(Edge.End.node) + graph.channelIDs.map(Edge.End.channel)
    let targets = Set(all.map(\.to))
    let starts = [graph.workflow.start].compactMap { $0.map(Edge.End.node) } + listed.filter { !targets.contains($0) }
    for start in starts + listed where seen.insert(start).inserted {
      var next = places.count
      places.append(start)
      while next < places.count {
        for edge in edges[places[next]] ?? [] where seen.insert(edge.to).inserted {
          parents[edge.to] = edge.from
          places.append(edge.to)
        }
        next += 1
      }
    }
  }

  package func name(of place: Edge.End) -> Name {
    let isChannel = if case .channel = place { true } else { false }
    return Name(text: graph.name(of: place), isChannel: isChannel)
  }

  /// False for every anomaly but a DUP, and for a message that was only sent again.
  package func isDoubledEffect(_ anomaly: PlacedAnomaly) -> Bool {
    anomaly.code == .dup && tally.doubledEffects.contains { $0 == anomaly.effect }
  }

  func place(named name: Name) -> Edge.End? {
    name.isChannel
      ? graph.channel(named: name.text).map { .channel($0) } : graph.node(named: name.text).map { .node($0) }
  }

  /// The channel or durable node in which most work waits.
  var keeper: Edge.End? {
    let most = places.map(tally.places.mostWaiting).max() ?? 0
    return most > 0 ? places.first { tally.places.mostWaiting(at: $0) == most } : nil
  }

  /// The effects that the expectations are about.
  var expected: [NameID] {
    graph.expectations.once + graph.expectations.eventually + graph.expectations.allOrNone.joined()
  }

  /// The places that explain the run, in groups from the most important to the least.
  var tiers: [[Edge.End]] {
    let kept = [keeper].compactMap(\.self)
    let harmed = anomalies.filter { $0.isViolation || isDoubledEffect($0) }.map(\.place)
    let expected = expected
    let working = places.filter { place in
      guard case .node(let node) = place else { return false }
      return tally.places.effects[node.index].contains { expected.contains($0.name) }
    }
    return [
      faulted, kept, faulted.compactMap { parents[$0] }, Array(places.prefix(1)), harmed,
      (faulted + kept + harmed).flatMap(path), working.flatMap { path(to: $0).reversed() },
    ]
  }

  /// From a place back to its trigger.
  func path(to place: Edge.End) -> [Edge.End] { Array(sequence(first: place) { parents[$0] }) }

  /// The links between some places. One that passes through other places has the kind `schedule`, which is dotted.
  func links(among shown: [Edge.End]) -> [Edge] {
    let isShown = Set(shown)
    return shown.flatMap { source in
      var seen: Set = [source]
      var waiting = [source]
      var links: [Edge] = []
      while let place = waiting.popLast() {
        for edge in edges[place] ?? [] where seen.insert(edge.to).inserted {
          if isShown.contains(edge.to) {
            links.append(place == source ? edge : Edge(from: source, to: edge.to, kind: .schedule))
          } else {
            waiting.append(edge.to)
          }
        }
      }
      return links
    }
  }
}

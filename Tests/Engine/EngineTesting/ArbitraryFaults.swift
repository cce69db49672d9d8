import GraphFile
package import GraphNodes
import LabEngine
package import Primitives
package import ProgressGraph

/// Draws faults of every kind as a user would type them, with any point and duration. It knows nothing of the search.
///
/// Left out is what a PASS does not cover: faults of clients and managed nodes, and wiped disks.
package struct ArbitraryFaults {
  private let graph: Graph
  private var generator: SeededGenerator
  private let nodes: [NodeID]
  private let replicas: [String]
  private let links: [(String, String)]
  private let calmLength: SimDuration
  private let isBrief: Bool

  /// - Parameter isBrief: keeps nearly all faults below five minutes, so that the trace of a run stays short.
  package init(_ deployment: Deployment, calmLength: SimDuration, seed: UInt64, isBrief: Bool = false) {
    let graph = deployment.graph
    let texts = FaultText(graph: graph)
    self.graph = graph
    self.calmLength = calmLength
    self.isBrief = isBrief
    generator = SeededGenerator(seed: seed).fork(label: "faults")
    nodes = graph.nodeIDs.filter { graph[$0].kind != .client && !graph[$0].handlers.isEmpty }
    replicas = deployment.placements.filter { !$0.isIdeal }.flatMap { placement in
      placement.replicas.indices.compactMap { position in
        switch placement.owner {
        case .channel(let channel): channel == deployment.engine ? nil : texts.name(.logReplica(channel, position + 1))
        case .journal(let node): texts.name(.journalReplica(node, position + 1))
        case .table: nil
        }
      }
    }
    func name(_ end: Edge.End) -> String {
      switch end {
      case .node(let node): graph[node].name
      case .channel(let channel): graph[channel].name
      }
    }
    links = graph.edges().flatMap { [(name($0.from), name($0.to)), (name($0.to), name($0.from))] }
  }

  /// The next one that the design accepts.
  package mutating func next() -> Fault {
    while true {
      if let fault = try? GraphReader.decodeFault(text(), in: graph).get() { return fault }
    }
  }

  /// A deploy or a hold, which `next` never draws. Nil if the design does not accept it.
  package mutating func deployOrHold() -> Fault? {
    let node = pick(nodes)
    let step = pick(steps(of: node) + ["work"])
    let text = pick([
      "{deploy: \(graph[node].name), \(point(at: node)), \(pick(["grace: 5ms", "changes: \(step)"]))}",
      "{hold: \(graph[node].name), before: \(step), until: \(step), times: 1}",
    ])
    return try? GraphReader.decodeFault(text, in: graph).get()
  }

  private mutating func text() -> String {
    let node = pick(nodes)
    let target = graph[node].name + (graph[node].instances > 1 ? pick(["", "/1", "/2"]) : "")
    let (from, to) = pick(links)
    let nth = pick(["", "", ", nth: 2", ", nth: 3"])
    let machine = pick(graph.channels.map { "\($0.name)/broker" } + replicas + [target])
    let disk = pick(["keep", "lose_unsynced"])
    let kind = graph[node].isManaged ? 10 + generator.next(below: 6) : generator.next(below: 16)
    return switch kind {
    case 0, 1, 2: "{crash: \(target), \(point(at: node)), restart: \(restart())}"
    case 3: "{crash: \(machine), \(instant()), restart: \(restart()), disk: \(disk)}"
    case 4: "{pause: \(target), \(point(at: node)), for: \(duration())}"
    case 5: "{pause: \(machine), \(instant()), for: \(duration())}"
    case 6: "{down: \(target), \(point(at: node)), for: \(duration())}"
    case 7, 8: "{slow: \(target), \(point(at: node)), by: \(duration()), for: \(duration())}"
    case 9: "{skew: \(graph[node].name), \(point(at: node)), by: \(duration()), for: \(duration())}"
    case 10: "{partition: [\(from), \(to)], \(instant()), for: \(duration())}"
    case 11, 12: "{partition: \(from) -> \(to), \(instant()), for: \(duration())}"
    case 13: "{delay: \(from) -> \(to), by: \(duration())\(nth)}"
    case 14: "{\(pick(["drop", "duplicate", "reorder"])): \(pick(["\(from) -> \(to)", from]))\(nth)}"
    default: "{poison: \(graph[node].name)/\(pick(steps(of: node) + ["none"]))\(nth)}"
    }
  }

  private mutating func point(at node: NodeID) -> String {
    guard generator.next(below: 2) == 0 else { return instant() }
    return "\(pick(["before", "during", "after"])): \(pick(steps(of: node) + ["work"]))\(pick(["", "", ", nth: 2"]))"
  }

  /// Early instants are more likely, because most happens then.
  private mutating func instant() -> String {
    let span = max(1, UInt64(calmLength.microseconds) >> generator.next(below: 6))
    let microseconds = generator.next(below: span + span / 10)
    return pick(["at: \(microseconds)us", "at: \(microseconds / 1_000)ms"])
  }

  private mutating func restart() -> String { generator.next(below: 6) == 0 ? "never" : duration() }

  /// From a millisecond to fifty days, each order of magnitude as likely as any other; or a round one.
  private mutating func duration() -> String {
    if isBrief, generator.next(below: 16) > 0 { return pick(["50ms", "700ms", "1s", "3s", "8s", "40s", "4m"]) }
    let milliseconds = UInt64(1) << generator.next(below: 32)
    let round = pick(["100ms", "1s", "2s", "5s", "10s", "30s", "1m", "5m", "10m", "1h", "1d", "30d"])
    return pick(["\(milliseconds + generator.next(below: milliseconds))ms", round])
  }

  private func steps(of node: NodeID) -> [String] {
    graph.stepIDs.filter { graph[graph[$0].handler].node == node }.map(FaultText(graph: graph).stepName)
  }

  private mutating func pick<Element>(_ all: [Element]) -> Element {
    all[Int(generator.next(below: UInt64(all.count)))]
  }
}

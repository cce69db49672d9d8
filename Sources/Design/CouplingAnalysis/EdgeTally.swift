import Primitives
import ProgressGraph

/// The edges between nodes, counted and never listed: a topic with a hundred producers and a hundred consumers has ten
/// thousand.
struct EdgeTally: Sendable {
  /// How an edge carries a trigger.
  enum Carrier: String, CaseIterable, Sendable {
    case rpc, queue, topic, table
  }

  private(set) var all = 0
  private(set) var direct = 0
  private(set) var directSynchronous = 0
  /// Stored before the sender goes on, or accepted by a node that stores what it accepts.
  private(set) var directDurable = 0
  /// With an addressee: calls and commands.
  private(set) var directAddressed = 0
  /// Indexed as `Carrier.allCases`: edges whose ends belong to different teams.
  private(set) var acrossTeams = Array(repeating: 0, count: Carrier.allCases.count)

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    for pair in wiring.callPairs where pair.from != pair.to {
      all += 1
      if graph[pair.from].team != graph[pair.to].team { acrossTeams[0] += 1 }
      guard wiring.isDirect(from: pair.from, to: pair.to) else { continue }
      direct += 1
      directAddressed += 1
      directSynchronous += pair.isSynchronous ? 1 : 0
      directDurable += pair.isStored || graph[pair.to].resumesRuns ? 1 : 0
    }
    for channel in graph.channelIDs { add(channel, wiring) }
  }

  private mutating func add(_ channel: ChannelID, _ wiring: Wiring) {
    let graph = wiring.graph
    let (sources, targets) = (wiring.producers[channel.index], wiring.consumers[channel.index])
    guard !sources.isEmpty, !targets.isEmpty else { return }
    let loops = sources.count { source in targets.contains(source) }
    all += sources.count * targets.count - loops
    let carrier: Carrier =
      switch graph[channel].kind {
      case .queue: .queue
      case .topic: .topic
      case .table: .table
      }
    acrossTeams[carrier.caseIndex] += pairsAcrossTeams(sources, targets, graph)
    let leading = sources.filter { wiring.isSourceOfPath($0) }
    let needed = targets.filter { wiring.index.isCore($0) }
    let pairs = leading.count * needed.count - leading.count { needed.contains($0) }
    direct += pairs
    directDurable += pairs
    directAddressed += carrier == .queue ? pairs : 0
  }

  private func pairsAcrossTeams(_ sources: [NodeID], _ targets: [NodeID], _ graph: Graph) -> Int {
    var members: [String: Int] = [:]
    for target in targets { members[graph[target].team, default: 0] += 1 }
    return sources.reduce(0) { $0 + targets.count - (members[graph[$1].team] ?? 0) }
  }
}

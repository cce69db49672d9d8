public import ProgressGraph
import Text

/// M18: how many edges need two teams.
public struct CrossTeamCoupling: CouplingMetric {
  public static let card = MetricCard(
    id: "M18", theme: .change, title: "edges between teams",
    definition: "The share of edges that cross team boundaries, and their number for each kind of edge.",
    formula: "XT = |edges whose ends differ in team| / |E|",
    advice: """
      Edges between teams are normal, but keep calls few. Teams that call each other release together and get paged \
      together.
      """,
    source: "M. Skelton and M. Pais, *Team Topologies* (2019)")

  /// Nil without an edge.
  public let share: Double?
  private let across: [Int]

  public var calls: Int { across[0] }

  init(_ edges: EdgeTally) {
    across = edges.acrossTeams
    share = edges.all == 0 ? nil : Double(across.reduce(0, +)) / Double(edges.all)
  }

  public func value(in graph: Graph) -> MetricValue {
    .fields(
      [.init(name: "share", value: .share(share))]
        + zip(EdgeTally.Carrier.allCases, across).map { .init(name: $0.rawValue, value: .count($1)) })
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let share else { return MetricReading("-", .plain, "The design has no edges.") }
    guard share > 0 else { return MetricReading("0%", .plain, "No edge crosses teams.") }
    let kinds = zip(EdgeTally.Carrier.allCases, across).filter { $1 > 0 }.map { "\($1) by \($0.rawValue)" }
    return MetricReading(
      percentage(share), .plain, "\(percentage(share)) of the edges cross teams: \(enumerated(kinds)).")
  }
}

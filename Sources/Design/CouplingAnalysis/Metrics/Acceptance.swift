import Primitives
public import ProgressGraph

/// M6: how likely work is taken, and how likely it is done in the end.
public struct Acceptance: CouplingMetric {
  public static let card = MetricCard(
    id: "M6", theme: .progress, title: "completion",
    definition: """
      Acceptance is the chance that everything the first request waits for is up (M5). Completion is eventually \
      certain if every core effect has a reliable trigger; otherwise it needs all core nodes up at once.
      """,
    formula: "acceptance = M5 from the start, without the client itself; completion = 1 if M11 = 1, else product of "
      + "a(v) over the core",
    advice: "Compare the figures with and without a queue to see what the queue gains you.",
    source: "M5 and M11 put side by side")

  public let acceptance: Double
  public let completion: Double

  init(_ wiring: Wiring, _ availability: PathAvailability, _ roots: ReliableRoots) {
    let graph = wiring.graph
    acceptance =
      graph.workflow.start.map { start in
        let own = graph[start].kind == .client ? graph[start].availability : 1
        return own > 0 ? availability.shares[start.index] / own : 0
      } ?? 1
    completion = roots.coverage == 1 ? 1 : graph.workflow.core.reduce(1) { $0 * graph[$1].availability }
  }

  public func value(in graph: Graph) -> MetricValue {
    .object(["acceptance": .number(acceptance), "completion": .number(completion)])
  }

  public func reading(in graph: Graph) -> MetricReading {
    let accepted = percentage(acceptance, places: 2)
    let completed =
      completion == 1 ? "all of that eventually completes" : "\(percentage(completion, places: 2)) completes"
    return MetricReading(
      percentage(completion, places: completion == 1 ? 0 : 2), completion == 1 ? .good : .fair,
      "\(accepted) of the work is accepted, and \(completed).")
  }
}

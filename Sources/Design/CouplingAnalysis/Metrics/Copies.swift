public import Primitives
public import ProgressGraph
import Text

/// M27: how many copies of the same data are kept.
public struct Copies: CouplingMetric {
  public static let card = MetricCard(
    id: "M27", theme: .data, title: "copies of a topic",
    definition: "The tables built from a topic, plus the consumers that only store its records.",
    formula: "copies(c) = |tables from c| + |consumers of c whose steps are writes alone|",
    advice: "Each copy drifts, needs repair and costs money. With two or more, consider one shared table.",
    source: "sharing by copy and by reference as in J. Vanlightly, *Towards composable data platforms* (2024)")

  /// Topics, in the order of the file.
  public let topics: [(topic: ChannelID, copies: Int)]

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    var copies = Array(repeating: 0, count: graph.channels.count)
    for channel in graph.channels { if let source = channel.source { copies[source.index] += 1 } }
    for handler in graph.handlers where graph.onlyWrites(handler) {
      for channel in handler.channels.flatMap({ [$0] + graph[$0].subscriptions }) { copies[channel.index] += 1 }
    }
    topics = graph.channelIDs.filter { graph[$0].kind == .topic }.map { ($0, copies[$0.index]) }
  }

  public func value(in graph: Graph) -> MetricValue {
    .fields(topics.map { .init(name: graph[$0.topic].name, value: .count($0.copies)) })
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let most = topics.max(by: { $0.copies < $1.copies }), most.copies > 0 else {
      return MetricReading("0", .plain, "No topic is copied.")
    }
    return MetricReading(
      String(most.copies), most.copies == 1 ? .good : .fair,
      "\(graph[most.topic].name) has \(counted(most.copies, "stored copy", "stored copies")).")
  }
}

extension Graph {
  fileprivate func onlyWrites(_ handler: Handler) -> Bool {
    let steps = withoutGuards(handler.steps)
    return !steps.isEmpty
      && steps.allSatisfy { step in
        if case .transaction(let steps, _) = self[step].verb { return withoutGuards(steps).allSatisfy(isStoredWrite) }
        return isStoredWrite(step)
      }
  }

  /// A copy that skips what it has stored before is still a copy.
  private func withoutGuards(_ steps: [StepID]) -> [StepID] {
    withRowBranches(steps).filter { !self[$0].readsRow && !self[$0].verb.isStop && !usesMemory($0) }
  }
}

import CouplingAnalysis
import Primitives
import ProgressGraph

/// The dependencies between a design's nodes, by name, so that two versions can be compared (docs/coupling.md).
public struct CouplingFacts: Equatable, Sendable {
  public enum Topic: String, CaseIterable, Sendable {
    /// The nodes that this node waits for directly, over synchronous edges.
    case waitsFor
    /// The nodes that must be up at the same time as this one (metric M1).
    case upAtOnce
    /// The nodes that a node calls with retries, or that a channel or workflow engine redelivers to until done.
    case asksAgain
    /// The nodes that later run out of work when this one fails, because it feeds them asynchronously (metric M4).
    case lagsLater
  }

  /// The dependencies of one kind (`Topic`) that one node or channel has.
  public struct Tie: Equatable, Sendable {
    public let topic: Topic
    public let subject: String
    public let others: [String]
  }

  /// All non-empty dependency lists of the design, ordered by kind of dependency and then as in the file.
  public let ties: [Tie]
  /// The number of ordered node pairs in which the first needs the second to be up (coupling metrics M1 and M2).
  public let waitingPairs: Int
  /// The share of direct edges that are calls or commands (metric M28); nil without a direct edge.
  public let coordination: Double?
  public let durability: Double?

  init(_ graph: Graph) {
    let report = CouplingReport(graph)
    let calls = Dictionary(grouping: report.wiring.calls, by: \.from)
    func ties(_ topic: Topic, _ others: (NodeID) -> [NodeID]) -> [Tie] {
      graph.nodeIDs.map { Tie(topic: topic, subject: graph[$0].name, others: others($0).map { graph[$0].name }) }
    }
    func targets(of node: NodeID, _ counts: (WiredCall) -> Bool) -> [NodeID] {
      eachOnce((calls[node] ?? []).filter(counts).map(\.to))
    }
    let deliveries = graph.channelIDs.map { id in
      let readers = report.wiring.index.consumptions(of: id).filter(\.returnsAfterCrash)
      return Tie(topic: .asksAgain, subject: graph[id].name, others: readers.map(\.node.name).withoutRepeats)
    }
    let all =
      ties(.waitsFor) { targets(of: $0) { $0.isSynchronous || $0.isBeforeAnswer } }
      + ties(.upAtOnce, report.coupling.needed)
      + ties(.asksAgain) { targets(of: $0) { $0.attempts != 1 || $0.isStored } } + deliveries
      + ties(.lagsLater, report.delayed.lagging)
    self.ties = all.filter { !$0.others.isEmpty }
    waitingPairs = report.coupling.sizes.reduce(0, +)
    (coordination, durability) = (report.plane.coordination, report.plane.durability)
  }

  /// True if this design is more tightly coupled: more nodes must be up together, or as many with lower durability.
  func isTighter(than other: CouplingFacts) -> Bool {
    (waitingPairs, other.durability ?? 1) > (other.waitingPairs, durability ?? 1)
  }

  /// For each node or channel whose dependencies of this kind differ from those in `old`: both lists.
  public func changes(in topic: Topic, since old: CouplingFacts) -> [(
    subject: String, before: [String], after: [String]
  )] {
    let (before, after) = (old.ties.filter { $0.topic == topic }, ties.filter { $0.topic == topic })
    let was = Dictionary(before.map { ($0.subject, $0.others) }, uniquingKeysWith: +)
    let now = Dictionary(after.map { ($0.subject, $0.others) }, uniquingKeysWith: +)
    return (before + after).map(\.subject).withoutRepeats.filter { was[$0] != now[$0] }.map {
      ($0, was[$0] ?? [], now[$0] ?? [])
    }
  }
}

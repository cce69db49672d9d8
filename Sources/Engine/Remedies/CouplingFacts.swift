import CouplingAnalysis
import Primitives
import ProgressGraph

/// How the nodes of a design depend on each other, by names, so that two versions of it compare (docs/coupling.md).
public struct CouplingFacts: Equatable, Sendable {
  public enum Topic: String, CaseIterable, Sendable {
    /// Its own synchronous edges.
    case waitsFor
    /// M1.
    case upAtOnce
    /// Retried calls, and the channels and engines that deliver to it until it is done.
    case asksAgain
    /// M4.
    case lagsLater
  }

  /// Those that one node is tied to in one way.
  public struct Tie: Equatable, Sendable {
    public let topic: Topic
    public let subject: String
    public let others: [String]
  }

  /// By topic, then in the order of the file; none without others.
  public let ties: [Tie]
  /// The ordered pairs of nodes in which the first needs the second to be up (M1, M2).
  public let waitingPairs: Int
  /// M28; nil without a direct edge.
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
      ties(.waitsFor) { targets(of: $0) { $0.isSynchronous } } + ties(.upAtOnce, report.coupling.needed)
      + ties(.asksAgain) { targets(of: $0) { $0.attempts != 1 || $0.isStored } } + deliveries
      + ties(.lagsLater, report.delayed.lagging)
    self.ties = all.filter { !$0.others.isEmpty }
    waitingPairs = report.coupling.sizes.reduce(0, +)
    (coordination, durability) = (report.plane.coordination, report.plane.durability)
  }

  /// More has to be up together; or as much, and less of the way is stored.
  func isTighter(than other: CouplingFacts) -> Bool {
    (waitingPairs, other.durability ?? 1) > (other.waitingPairs, durability ?? 1)
  }

  /// For each subject whose ties differ from those of an earlier version: what it had there, and what it has here.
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

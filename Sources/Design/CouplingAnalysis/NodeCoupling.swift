public import Primitives
import ProgressGraph

/// What coupling says about one node, as the sets that a screen marks and the lines that a text prints.
public struct NodeCoupling: Equatable, Sendable {
  public struct Remark: Equatable, Sendable {
    /// At most ten columns.
    public var label: String
    public var text: String

    public init(label: String, text: String) {
      self.label = label
      self.text = text
    }
  }

  public let node: NodeID
  /// The nodes whose measured blast radius has this one, or else M1.
  public let needed: [NodeID]
  /// M12: what runs again with it; empty where no reliable trigger strikes it.
  public let boundary: [NodeID]
  /// In the order of the file: what to know about the node.
  public let remarks: [Remark]

  init(_ node: NodeID, in report: CouplingReport) {
    self.node = node
    needed =
      report.isMeasured
      ? report.graph.nodeIDs.filter { $0 != node && report.blast.failing(with: $0).contains(node) }
      : report.coupling.needed(by: node)
    boundary = report.boundary.members(of: node)
    let graph = report.graph
    var remarks = [Remark(label: "needs up", text: graph.listed(needed))]
    let trigger = report.triggers.trigger(of: node)
    remarks.append(Remark(label: "retry via", text: trigger?.words(in: graph) ?? "nothing stored"))
    if boundary.count > 1 { remarks.append(Remark(label: "also rerun", text: graph.listed(boundary))) }
    remarks += Self.edges(of: node, report.wiring)
    self.remarks = remarks
  }

  /// Where its edges lead, those that the goal needs apart from the others.
  private static func edges(of node: NodeID, _ wiring: Wiring) -> [Remark] {
    let graph = wiring.graph
    let all = wiring.targets(of: node).filter { $0 != node }
    let direct = all.filter { wiring.isDirect(from: node, to: $0) }
    let indirect = all.filter { !direct.contains($0) }
    return [("direct to", direct), ("side work", indirect)].compactMap { label, nodes in
      nodes.isEmpty ? nil : Remark(label: label, text: graph.listed(nodes))
    }
  }
}

extension CouplingReport {
  public func node(_ node: NodeID) -> NodeCoupling { NodeCoupling(node, in: self) }

  /// What retries the node's work; nil if some way into it has no reliable trigger.
  public func trigger(of node: NodeID) -> ReliableRoots.Root? { triggers.trigger(of: node) }

  /// Who writes to a channel, who reads it, and what they rely on.
  public func remarks(on channel: ChannelID) -> [NodeCoupling.Remark] {
    [
      .init(label: "written by", text: graph.listed(wiring.producers[channel.index])),
      .init(label: "read by", text: graph.listed(wiring.consumers[channel.index])),
      .init(label: "contract", text: graph.hasContract(channel) ? "yes" : "none"),
    ]
  }
}

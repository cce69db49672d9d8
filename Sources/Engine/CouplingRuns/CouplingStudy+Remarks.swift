public import CouplingAnalysis
import Primitives
public import ProgressGraph
import Text

/// The rows that the lab's inspector and reports print.
extension CouplingStudy {
  /// Who suffers from a long outage of the place, and then what the structure says about it.
  public func remarks(on place: Edge.End) -> [NodeCoupling.Remark] {
    let claims = graph.canBeDown(place) ? impacts(of: place, .long) : []
    let suffering = Impact.allCases.dropFirst().reversed().compactMap { impact -> NodeCoupling.Remark? in
      let names = zip(graph.nodes, claims).filter { $1.impact == impact }.map(\.0.name)
      return names.isEmpty
        ? nil : .init(label: impact.label + (isMeasured(place) ? "" : "?"), text: enumerated(names, limit: 8))
    }
    return switch place {
    case .node(let node): suffering + report.node(node).remarks
    case .channel(let channel): suffering + report.remarks(on: channel)
    }
  }

  /// One line for the nodes with each result, the safe ones last.
  public var retrySummary: [String] {
    let nodes = graph.nodeIDs.filter { graph[$0].kind != .client }.map { id in
      let claim = retry(of: id)
      // The effect of an external without steps has the name of that node.
      let words = claim.words { graph.node(named: $0).map { graph[$0].kind } == .external ? "whatever \($0) does" : $0 }
      return (name: graph[id].name, verdict: claim.verdict, words: words)
    }
    return [.repeats, .unsafe, .safe].flatMap { (verdict: RetryVerdict) in
      nodes.filter { $0.verdict == verdict }.grouped(by: \.words)
        .map { "\(enumerated($0.map(\.name), limit: 8)): \($0[0].words)" }
    }
  }
}

extension RetryClaim {
  public var words: String { words(naming: { $0 }) }

  fileprivate func words(naming name: (String) -> String) -> String {
    let duplicated = verdict == .repeats ? otherEffects.filter(\.witness.isDuplicate).map(\.name) : []
    let repeated = allEffects.filter { !duplicated.contains($0) }
    let what = repeated.isEmpty ? "its effects" : enumerated(repeated.map(name), limit: 3)
    let more = duplicated.isEmpty ? "" : "; a duplicate repeats \(enumerated(duplicated.map(name), limit: 3))"
    let text =
      switch verdict {
      case .safe where isDoubtful: "one retry is safe, but a late, concurrent or compensating one may not be"
      case .safe: "safe to retry" + (repeatsMessage ? "; consumers absorb a repeated message" : "")
      case .unsafe: "only a duplicate repeats \(what)"
      case .repeats: "a retry repeats \(what)"
      }
    return text + more + (witness == nil ? " (estimate)" : "")
  }
}

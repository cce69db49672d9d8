import CouplingAnalysis
import CouplingRuns
import ProgressGraph
import Reporting

/// The coupling of every node, as the overlay of the graph shows that of the selected one.
struct NodeCouplingText {
  let study: CouplingStudy

  func write(to text: inout StyledText) {
    let graph = study.graph
    for (position, node) in graph.nodeIDs.enumerated() {
      if position > 0 { text.line() }
      text.add(graph[node].name, .strong)
      let promise = graph[node].kind == .client ? "starts the work" : study.retry(of: node).words
      text.line("  \(graph[node].kind.rawValue)  \(promise)", .muted)
      for remark in study.remarks(on: .node(node)) {
        text.blanks(2)
        text.add(remark.label, padded: 12, .muted)
        text.hanging(remark.text, indent: 14)
      }
    }
  }
}

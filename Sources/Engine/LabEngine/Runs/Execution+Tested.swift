import GraphNodes
import Primitives
import ProgressGraph
package import Properties
import Results

extension Execution {
  /// The expectations that this run tested. Empty for a run that was cut short, which might still have violated any.
  package func tested(by judgement: Judgement) -> [Expectation] {
    guard isComplete, !judge.awaitsAbsentSender else { return [] }
    let (graph, coverage, measures) = (deployment.graph, coverage, loadReport)
    var (nodes, steps) = (coverage.nodes, coverage.steps)
    if cohorts != nil, let measures {
      // A large load keeps no per-step record, so treat all steps of each node that finished work as reached.
      nodes = graph.nodeIDs.map { measures.nodes[$0.index].ended > 0 }
      steps = graph.steps.map { nodes[graph[$0.handler].node.index] }
    }
    return judge.tested(
      by: RunExtent(
        nodes: nodes, steps: steps, reached: Set(judgement.reached), load: load,
        measured: (measures.map(measured) ?? []) + facts.ridesOut.map { .ridesOut($0) }))
  }

  /// The expectations that this run did not test, each with the reason why not. For lookup only.
  package func untested(by judgement: Judgement) -> [Expectation: String] {
    let tested = Set(tested(by: judgement))
    let rest = judgement.expectations.map(\.expectation).filter { !tested.contains($0) }
    let ofSender = judge.awaitsAbsentSender ? "the run waits for a signal from another entry point" : nil
    let common = isComplete ? ofSender : "the run did not end"
    let reasons = rest.map { common ?? $0.untestedReason(in: deployment.graph, under: load) }
    return Dictionary(zip(rest, reasons)) { first, _ in first }
  }

  private func measured(in measures: LoadReport) -> [Expectation] {
    guard measures.afterwards != nil else { return [] }
    let expected = deployment.graph.expectations
    return expected.answers.indices.filter { measures.answers[$0].judgedFrom != nil }.map { .answers($0) }
      + expected.drains.filter { measures.channels[$0.channel.index].stored > 0 }.map { .drains($0.channel) }
  }
}

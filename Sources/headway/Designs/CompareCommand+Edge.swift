import CouplingRuns
import LabEngine
import ProgressGraph
import Remedies
import Reporting
import Results
import Text

/// `compare --edge`: the decision card.
extension CompareCommand {
  func deliverCard(
    for edge: String, in paths: [GraphPaths.Resolved], _ line: ProgressLine, to delivery: Delivery
  ) throws {
    guard paths.count == 1 else { throw CommandFailure(message: "`--edge` takes one design", status: 64) }
    let loaded = try RunRequest(graph: paths[0].path, engine.run, colour: place.color).loaded
    guard let graph = loaded.graph, let draft = WhatIfDraft(loaded) else {
      throw CommandFailure.cannot("the text of '\(loaded.file)' cannot be edited")
    }
    let connection = try connection(named: edge, in: graph)
    let limit = WorkLimit(budget)
    let request = FixRequest(run: engine.run, rules: RuleArguments.ofProject)
    let printsText = format == .text && place.output == nil
    var preview = CardPreview(above: line, isWanted: printsText && !place.quiet, colour: place.color)
    var incomplete: DecisionCard?
    let card: DecisionCard
    do {
      card = try DecisionCard(for: connection, of: draft, request, crew: Workers.all) { kind in
        line.update("trying \(kind.noun)")
        return limit.allowsMore() ? .goOn : .stop
      } onProgress: {
        incomplete = $0
        preview.show($0)
      }
    } catch {
      preview.erase()
      if case .unchangeable(let reason) = error { throw CommandFailure.cannot(reason) }
      line.finish("stopped before the end")
      if printsText, let incomplete { try deliver(incomplete, to: delivery) }
      if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
      throw CommandFailure(message: "the time ran out; pass a longer `--budget`", status: Verdict.inconclusive.exitCode)
    }
    preview.erase()
    line.finish("compared \(counted(card.columns.count { $0.alternative != nil }, "draft"))")
    try deliver(card, to: delivery)
  }

  private func deliver(_ card: DecisionCard, to delivery: Delivery) throws {
    switch format {
    case .text: try delivery.deliver(CardReport.text(of: card, isVerbose: verbose, style: delivery.style))
    case .json: try delivery.deliver(CardReport.json(of: card))
    case .markdown: try delivery.deliver(CardReport.markdownTable(of: card))
    }
  }

  private func connection(named name: String, in graph: Graph) throws(CommandFailure) -> Connection {
    let fitting = Connection.all(named: name, in: graph)
    if fitting.count == 1 { return fitting[0] }
    let names = (fitting.isEmpty ? Connection.all(in: graph) : fitting).map { "`\(clipped($0.name(in: graph)))`" }
    let problem = fitting.isEmpty ? "no edge is named `\(clipped(name))`" : "several edges fit `\(clipped(name))`"
    let hint = names.isEmpty ? "this design has none" : "name one of \(enumerated(names, "or", limit: 40))"
    throw CommandFailure(message: "\(problem); \(hint)", status: 64)
  }
}

import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// What the runs showed that breaks no expectation.
extension SearchSummary {
  func excused(in tally: SearchTally) -> [FoundRun<ExcusedRun>] {
    tally.excused.entries.map { _, found, standing in
      let excuse = ExcuseReport(found.value, in: graph)
      return FoundRun(
        key: "\(excuse.expectation) \(found.value.excuse.kind.rawValue)", standing: standing,
        value: ExcusedRun(excuse, in: reference(to: found)))
    }
  }

  func risks(in tally: SearchTally) -> [FoundRisk] {
    tally.risks.entries.map { _, anomaly, _ in
      let names = [anomaly.subject.name(in: graph)] + anomaly.account(in: graph).names
      return FoundRisk(code: anomaly.code, names: names, tolerance: anomaly.tolerance)
    }
  }

  func incidents(in tally: SearchTally) -> [FoundRun<Incident>] {
    tally.incidents.entries.map { _, found, standing in
      switch found.value {
      case .request(let outcome, let tolerance):
        let request = RequestReport(outcome, in: graph)
        let because = tolerance.map { graph.expectations.tolerate[$0].because }
        // Whatever the caller was told, the same person has to act.
        let told = request.needsPerson ? nil : "\(request.told == .ok)"
        let extent = request.result == .partial ? "\(request.remaining)" : nil
        let failure = request.recovery?.failure?.rawValue
        let places = request.atEachPlace.flatMap { [$0.holder, $0.channel] }
        let key = [request.result.rawValue] + places + [told, extent, failure]
        return FoundRun(
          key: key.compactMap(\.self).joined(separator: " "), standing: standing,
          value: Incident(.request(request), because: because, run: reference(to: found)))
      case .anomaly(let anomaly):
        let report = anomaly.report(in: graph)
        let because = anomaly.tolerance.map { graph.expectations.tolerate[$0].because }
        return FoundRun(
          key: "\(report.code.rawValue) \(report.subject)", standing: standing,
          value: Incident(.anomaly(report), because: because, run: reference(to: found)))
      }
    }
  }

  func quietLosses(in tally: SearchTally) -> [FoundRun<QuietLossReport>] {
    // The steps of a template are guesses.
    guard !loaded.isImported else { return [] }
    return tally.quietLosses.entries.compactMap { holder, found, standing in
      guard let node = holder.map({ graph[$0].node }) ?? graph.workflow.start else { return nil }
      let faults = found.run(in: graph).faults.withoutHolds.texts.joined()
      let effects = found.value.outcome.missing.filter { name in !graph.rows.contains { $0.name == name } }
      let effect = effects.first.map { "`\(graph[$0])`" } ?? "the work"
      let expired = ExpiredRow(found.value.expiredRow, in: graph)
      let cause = expired.map { "the `expires` of `\($0.name)`" } ?? "one short fault"
      let advice = expired.map { ", because \($0.words): keep the row longer, or handle late work" }
      let condition = faults.isEmpty ? "with no fault" : "after \(faults)"
      // Baselines identify a warning by its message, so only the hint names the run.
      let warning = Diagnostic(
        code: "HW908", severity: .warning,
        message: "\(cause) loses accepted work at `\(graph[node].name)`, and no expectation forbids that",
        hint: "\(condition), \(effect) never happens\(advice ?? ": retry or park it"); "
          + "if it is optional, list it under `at_most_once` or tolerate `LOST`",
        span: span(of: node))
      let loss = QuietLossReport(
        node: graph[node].name, effects: effects.map { graph[$0] }, run: reference(to: found), warning: warning)
      return FoundRun(key: loss.node, standing: standing, value: loss)
    }
  }

  func reference<Value>(to found: Sighting<Value>) -> RunSpecification {
    var run = found.run(in: graph)
    run.seed = found.seed == options.run.seed ? nil : found.seed
    return run
  }
}

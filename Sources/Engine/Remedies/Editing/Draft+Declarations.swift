import Checking
import DesignRules
import Documents
import GraphFile
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Tracing

extension Draft {
  /// The indices of the entries under the file's `allow` key that suppress no finding in this report.
  func idleWaivers(in report: GraphReport) -> [Int] {
    graph.waivers.indices.filter { position in
      let span = loaded.decoded.sources.span(at: ["allow", String(position), "rule"])
      let line = span.map { loaded.decoded.source.origin(ofLine: $0.line).line }
      return report.findings.contains {
        $0.code == RuleBook.unusedWaiverCode && $0.span.line == line && $0.span.column == span?.column
      }
    }
  }

  /// Updates the `outcome` of the file's scenarios, and removes waivers for findings that are gone. Neither is a
  /// remedy, but `check` would otherwise fail or warn.
  ///
  /// - Parameters:
  ///   - kept: the indices of waivers to keep, used or not.
  ///   - failing: the sources of remaining defects. A new `outcome` would declare their failure.
  func settled(by report: GraphReport, keeping kept: [Int], except failing: [Defect.Source]) -> Draft {
    let outcomes = report.scenarios.filter {
      $0.expected != nil && $0.expected != $0.outcome || $0.describesFixedFailure
    }
    .filter { !failing.contains(.scenario($0.name)) }.flatMap(\.updates)
    let idle = idleWaivers(in: report).filter { !kept.contains($0) }
    let waivers: [Change.Operation] =
      idle.count == graph.waivers.count && !idle.isEmpty
      ? [.remove(.path([]), "allow")] : idle.reversed().map { .remove(.path(["allow"]), String($0)) }
    return performing(outcomes + waivers) ?? self
  }

  /// The same after edits against one anomaly, from the rules and the scenarios alone.
  func settled(ending code: AnomalyCode?, since original: Draft, _ options: RunOptions, pace: @escaping () -> Pace)
    -> Draft
  {
    var report = Lab.lint(loaded, RuleOptions())
    // A long load takes seconds, which only one that declares this anomaly is worth.
    for scenario in graph.scenarios {
      guard let outcome = scenario.outcome, !scenario.load.isCharted || code.map(outcome.contains) == true,
        let plan = Lab.plan(graph, scenario: scenario.name, faults: [])
      else { continue }
      report.scenarios += Lab.run(loaded, plan, options, isTold: false) { _ in pace() }.scenarios
    }
    let kept = original.idleWaivers(in: Lab.lint(original.loaded, RuleOptions()))
    return settled(by: report, keeping: kept, except: AcceptanceCriteria.undeclared(in: report).map(\.source))
  }
}

extension ScenarioReport {
  /// True if its `outcome` lists an anomaly that is gone. Its `result` and `effects` then described that failure, and
  /// follow the fix. Those of any other scenario are requirements.
  var describesFixedFailure: Bool {
    guard let expected else { return false }
    // `DUP` stays in the outcome while any other effect is still repeated.
    let lostRepeats = expected.contains(.dup) && !mismatches.isEmpty && mismatches.allSatisfy(\.lacksOnlyRepeats)
    return lostRepeats || !expected.allSatisfy(outcome.contains)
  }

  /// The edits that make the scenario say what its run shows.
  fileprivate var updates: [Change.Operation] {
    let path = ["scenarios", name]
    let counts = requests.grouped(by: \.result).map { ($0[0].result.rawValue, $0.reduce(0) { $0 + $1.count }) }
    return [.set(.path(path), "outcome", .list(outcome.map { .word($0.rawValue) }))]
      + (describesFixedFailure ? mismatches : []).map { mismatch in
        if let effect = mismatch.effect { return .set(.path(path + ["effects"]), effect, .count(mismatch.count ?? 0)) }
        let byResult = YamlValue.map(counts.map { .init(key: $0, value: .count($1)) })
        return .set(.path(path), "result", counts.count == 1 ? .word(counts[0].0) : byResult)
      }
  }
}

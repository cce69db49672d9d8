import GraphFile
import GraphNodes
import LabEngine
import ProgressGraph
import Properties
import Results

/// Decides whether each expectation that no run violated holds or is unchecked
/// (docs/expectations-reference.md#held-broken-or-not-tested).
extension Lab {
  static func judgeExpectations(
    _ parts: [GraphPart], _ deployment: Deployment, of loaded: LoadedGraph, into report: inout GraphReport
  ) {
    let graph = deployment.graph
    let all = WorkJudge(graph: graph).expectations
    let byName = Dictionary(all.map { ($0.name(in: graph), $0) }) { first, _ in first }
    let bySearch = Set(parts.flatMap(\.testedBySearch))
    let tested = bySearch.union(parts.flatMap(\.testedByScenarios))
    let hasEnded = parts.allSatisfy(\.isWhole) && report.scenarios.allSatisfy(\.isComplete)
    for (index, told) in report.expectations.enumerated() where told.holds {
      guard let expectation = byName[told.name] else { continue }
      let breaking = report.scenarios.first { $0.violated.contains(told.name) }
      if let breaking, !bySearch.contains(told.name) {
        // A scenario violated the expectation. The scenario may declare that and pass, but the expectation fails.
        report.expectations[index].holds = false
        report.expectations[index].scenario = breaking.name
      } else if !hasEnded {
        report.expectations[index].leaveUnjudged("not all scenarios finished")
      } else if report.search?.isComplete == false, !expectation.needsLoad {
        report.expectations[index].leaveUnjudged("the search is not complete")
      } else if report.search == nil, report.scenarios.isEmpty {
        report.expectations[index].leaveUnjudged("nothing was run")
      } else if !tested.contains(told.name) {
        report.expectations[index].leaveUnjudged(expectation.untestedReason(in: graph, under: graph.usualLoad))
      }
    }
    guard report.checks.contains(.scenarios) else { return }
    noteAgesOfOwnState(in: loaded, into: &report)
    warnAboutIdleCodes(among: all, in: loaded, into: &report)
  }

  /// Warns about `max_age` on a read of a node's own state: only tables can be stale, so that limit is never tested.
  private static func noteAgesOfOwnState(in loaded: LoadedGraph, into report: inout GraphReport) {
    guard let graph = loaded.graph else { return }
    for step in graph.stepIDs {
      guard case .read(let name, nil, _?) = graph[step].verb else { continue }
      let position = report.position(ofExpectation: "max_age \(graph[name])")
      report.expectations[position].leaveUnjudged("a node's own state is never stale")
      // Baselines identify a warning by its message, so the wording here and below cannot change.
      report.diagnostics.append(
        Diagnostic(
          code: neverReachedCode, severity: .warning,
          message: "`\(graph[name])` is the node's own state, which is never stale: `max_age` has nothing to judge",
          hint: "read a channel of `kind: table`, or remove `max_age`",
          span: SourceSpan(loaded.decoded.sources.span(of: step, key: "max_age"), in: loaded.decoded.source)))
    }
  }

  /// Warns about `never: [STALE]` or `never: [OVERLOAD]` in a design that sets no limit which could cause them.
  private static func warnAboutIdleCodes(
    among all: [Expectation], in loaded: LoadedGraph, into report: inout GraphReport
  ) {
    guard let expected = loaded.graph?.expectations else { return }
    let sources = loaded.decoded.sources
    func warn(_ code: AnomalyCode, _ cause: String, hint: String) {
      guard let position = expected.never.firstIndex(of: code) else { return }
      let span = sources.span(at: ["expect", "never", "\(position)"]) ?? sources.span(at: ["expect", "never"])
      report.diagnostics.append(
        Diagnostic(
          code: neverReachedCode, severity: .warning,
          message: "\(cause): `never \(code.rawValue)` has nothing to judge",
          hint: hint, span: SourceSpan(span ?? .fileStart, in: loaded.decoded.source)))
    }
    if !all.contains(where: \.limitsStaleness) {
      warn(
        .stale, "no table is read with `max_age`, and no handler reads and writes a row",
        hint: "give the `read` of a table a `max_age`, or a `read` and its `write` a `row`")
    }
    if !expected.concernsLoad {
      warn(
        .overload, "the design sets no limit under load",
        hint: "add `answers` or `drains`, and a scenario with a `load`")
    }
  }
}

extension Expectation {
  fileprivate var limitsStaleness: Bool {
    if case .maxAge = self { return true }
    return if case .freshWrite = self { true } else { false }
  }

  /// True for expectations that only a scenario with a load checks, not the fault search.
  fileprivate var needsLoad: Bool {
    switch self {
    case .answers, .drains, .never(.overload): true
    case .once, .atMostOnce, .allOrNone, .wholeHandler, .ordered, .exclusive, .eventually, .mustComplete, .maxAge,
      .freshWrite, .unlocks, .ends, .implies, .inRange, .ridesOut, .never, .forbidden, .settles:
      false
    }
  }
}

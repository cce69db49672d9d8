import CouplingAnalysis
import DesignRules
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results

/// A limit that a file sets on its own coupling, under `budgets`.
enum CouplingBudget: String, CaseIterable {
  case availability
  case syncDepth = "sync_depth"
  case orchestratorScope = "orchestrator_scope"

  /// Of the finding where it is exceeded.
  var code: String {
    switch self {
    case .availability: "HW701"
    case .syncDepth: "HW702"
    case .orchestratorScope: "HW703"
    }
  }

  /// Infinite where nodes wait for each other in a circle.
  func value(in report: CouplingReport) -> Double {
    switch self {
    case .availability: report.availability.lowest ?? 1
    case .syncDepth: report.depth.depth.map { Double($0) } ?? .infinity
    case .orchestratorScope: report.orchestrators.largest ?? 0
    }
  }

  /// The first is a floor, the others are ceilings.
  func holds(_ value: Double, _ limit: Double) -> Bool {
    switch self {
    case .availability: value >= limit
    case .syncDepth, .orchestratorScope: value <= limit
    }
  }

  /// What the metric behind it has to say about the graph.
  fileprivate func reading(in report: CouplingReport) -> String {
    switch self {
    case .availability: report.availability.reading(in: report.graph).sentence
    case .syncDepth: report.depth.reading(in: report.graph).sentence
    case .orchestratorScope: report.orchestrators.reading(in: report.graph).sentence
    }
  }
}

extension Lab {
  /// Holds a graph against the budgets of its file, and its waivers against what is exceeded. Nothing runs.
  static func judgeBudgets(of loaded: LoadedGraph, _ options: RuleOptions, into report: inout GraphReport) {
    guard let graph = loaded.graph else { return }
    if !graph.budgets.isEmpty { report.checks.append(.budgets) }
    let exceeded = judge(graph, into: &report)
    let findings = Waivers(graph, options).apply(to: exceeded) { code in
      CouplingBudget.allCases.contains { $0.code == code }
    }
    for finding in findings where finding.because != nil {
      for index in report.budgets.indices where report.budgets[index].name == finding.subject {
        report.budgets[index].isWaived = true
      }
    }
    var lines = QuotedLines(source: loaded.decoded.source)
    report.findings += findings.map { Diagnostic($0, loaded.decoded.sources, quoting: &lines) }
  }

  /// - Returns: the budgets that are exceeded, in the order of the file.
  private static func judge(_ graph: Graph, into report: inout GraphReport) -> [Finding] {
    guard !graph.budgets.isEmpty else { return [] }
    let coupling = CouplingReport(graph)
    var exceeded: [Finding] = []
    for limit in graph.budgets {
      // The reader knows no other name.
      guard let budget = CouplingBudget(rawValue: limit.metric) else { continue }
      let value = budget.value(in: coupling)
      let holds = budget.holds(value, limit.limit)
      report.budgets.append(BudgetReport(name: limit.metric, value: value, limit: limit.limit, holds: holds))
      if holds { continue }
      let message = "the budget `\(limit.metric)` is exceeded: \(budget.reading(in: coupling))"
      exceeded.append(
        Finding(
          limit.metric, message, at: .path(["budgets", limit.metric]), code: budget.code, grade: .error,
          fix: "`headway coupling` shows the dependencies behind this figure"))
    }
    return exceeded
  }
}

import Checking
import DesignRules
import Foundation
import LabEngine
import LabTesting
import Remedies
import Results
import Testing
import Tracing

/// On logs that never fail: what remedies change is above them.
let idealLogs = RunOptions(logs: .ideal)

func load(_ text: String) -> LoadedGraph { Lab.load(Array(text.utf8), file: "d.yaml") }

func plan(_ loaded: LoadedGraph, failOn: Severity = .error, mostRuns: Int = .max) -> FixPlan {
  var request = FixRequest(run: idealLogs)
  request.failOn = failOn
  return FixSearch.plan(for: loaded, request, pace: { $0 > mostRuns ? .stop : .goOn })
}

func check(_ loaded: LoadedGraph) -> GraphReport {
  Lab.check(loaded, CheckOptions(run: idealLogs, rules: RuleOptions()))
}

extension Fix {
  var text: String { String(decoding: after, as: UTF8.self) }
}

func fixture(_ name: String) throws -> String { try #require(TextFile.read(Repository.path("Tests/Fixtures/" + name))) }

/// The library's designs by their paths below `Graphs`.
let library = Repository.designs

func libraryText(_ path: String) throws -> String { try #require(TextFile.read(Repository.path("Graphs/" + path))) }

/// Runs it from the texts of its faults, as a command line does; nil if they do not fit the design.
func rerun(_ run: RunSpecification, on loaded: LoadedGraph) -> ScenarioReport? {
  guard let graph = loaded.graph,
    case .plan(var plan) = Lab.plan(loaded, scenario: nil, faults: run.faults.texts, choices: run.choices, as: "")
  else { return nil }
  plan.load = run.load(in: graph)
  return Lab.run(loaded, plan, idealLogs, isTold: false).scenarios.first
}

import Checking
import DesignRules
import LabEngine
import Remedies
import Results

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

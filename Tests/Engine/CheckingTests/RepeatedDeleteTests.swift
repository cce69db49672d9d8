import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: two writers delete one row. That is harmless, unless a write in between leaves something to overwrite.
@Suite struct RepeatedDeleteTests {
  private static let design = """
    rows:
      document: {by: doc_id, states: [indexed, archived], initial: indexed}
    nodes:
      user: {kind: client, do: [{call: search, retry: 3}]}
      search: {concurrency: 8, do: [{write: document, to: missing}]}
      purge: {trigger: every 1d, do: [{scan: document, in: [indexed], do: [{write: document, to: missing}]}]}
    workflow: {unique: [doc_id]}
    """

  @Test(arguments: [
    ("", "", []), ("8, do: [", "8, do: [{read: document, missing: [{stop: gone}]}, ", []),
    ("missing}]}\n  purge", "archived}]}\n  purge", ["STALE"]), ("missing}]}]}", "archived}]}]}", ["STALE"]),
    (
      "8, do: [{write: document, to: missing}",
      "8, do: [{read: document, missing: [{stop: gone}]}, {write: document, to: archived}", ["HW212", "STALE"]
    ),
  ])
  func `only a write that overwrites something is stale`(old: String, new: String, codes: [String]) {
    let text = old.isEmpty ? Self.design : Self.design.replacing(old, with: new)
    let options = CheckOptions(run: RunOptions(seed: 1, logs: .ideal), rules: RuleOptions())
    let report = Lab.check(Lab.load(Array(text.utf8), file: "a.yaml"), options)
    #expect(report.search?.isComplete == true)
    #expect(Set(report.unmergedProblems.filter { $0.severity == .error }.map(\.code)).sorted() == codes)
  }
}

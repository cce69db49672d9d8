import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import Results
import Testing

/// Method: every kind of expectation is checked beside every kind of node, with and without rows. A trap fails it.
@Suite struct CombinationTests {
  @Test(arguments: RandomCombination.kinds, RandomCombination.Rows.allCases)
  func `each combination gets a verdict, or an error with its place`(kind: String, rows: RandomCombination.Rows) throws
  {
    var checked = 0
    for (position, expectation) in RandomCombination.expectations.enumerated() {
      for round in 0..<Sweep.count(10) {
        let seed = "\(kind) \(rows)".utf8.reduce(UInt64(100 * position + round)) { $0 &* 31 &+ UInt64($1) }
        let text = RandomCombination.text(kind: kind, expectation: expectation, rows: rows, seed: seed)
        let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
        guard loaded.graph != nil else {
          #expect(loaded.diagnostics.contains { $0.severity == .error && $0.span.line > 0 }, "\(text)")
          continue
        }
        let options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions(), stateLimit: 200)
        let report = Lab.check(loaded, options)
        #expect(report.scenarios.count == 1 && report.search?.runs ?? 0 > 0, "\(text)")
        checked += 1
      }
    }
    let isPossible = kind != "stream" || rows == .none
    #expect(
      (checked * 2 > RandomCombination.expectations.count * Sweep.count(10)) == isPossible, "\(checked) are valid")
  }
}

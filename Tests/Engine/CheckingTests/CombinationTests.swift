import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import Results
import Testing

/// Method: every kind of expectation is checked beside every kind of node, with and without rows. A trap fails it.
@Suite struct CombinationTests {
  private typealias Combination = (kind: String, rows: RandomCombination.Rows, expectation: Int, round: Int)

  private static let all: [Combination] = RandomCombination.kinds.flatMap { kind in
    RandomCombination.Rows.allCases.flatMap { rows in
      RandomCombination.expectations.indices.flatMap { position in (0..<10).map { (kind, rows, position, $0) } }
    }
  }

  /// A tenth is one round of all combinations.
  @Test func `each combination gets a verdict, or an error with its place`() {
    var validity: [[String]: (isPossible: Bool, valid: Int, all: Int)] = [:]
    Law.check(Sweep.sample(Self.all, small: Self.all.count / 100), minimumPercent: 50) { kind, rows, position, round in
      let seed = "\(kind) \(rows)".utf8.reduce(UInt64(100 * position + round)) { $0 &* 31 &+ UInt64($1) }
      let expectation = RandomCombination.expectations[position]
      let text = RandomCombination.text(kind: kind, expectation: expectation, rows: rows, seed: seed)
      let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
      let group = [kind, "\(rows)"]
      validity[group, default: (kind != "stream" || rows == .none, 0, 0)].all += 1
      guard loaded.graph != nil else {
        #expect(loaded.diagnostics.contains { $0.severity == .error && $0.span.line > 0 }, "\(text)")
        return .skipped("the file is refused")
      }
      validity[group]?.valid += 1
      let options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions(), stateLimit: 200)
      let report = Lab.check(loaded, options)
      #expect(report.scenarios.count == 1 && report.search?.runs ?? 0 > 0, "\(text)")
      return .checked
    }
    for (group, counts) in validity where counts.all >= RandomCombination.expectations.count {
      #expect((counts.valid * 2 > counts.all) == counts.isPossible, "\(counts.valid) of \(group) are valid")
    }
  }
}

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

  private static func text(of combination: Combination) -> String {
    let (kind, rows, position, round) = combination
    let seed = "\(kind) \(rows)".utf8.reduce(UInt64(100 * position + round)) { $0 &* 31 &+ UInt64($1) }
    return RandomCombination.text(
      kind: kind, expectation: RandomCombination.expectations[position], rows: rows, seed: seed)
  }

  @Test(arguments: RandomCombination.kinds, RandomCombination.Rows.allCases)
  func `most combinations are valid, except rows in a stream`(kind: String, rows: RandomCombination.Rows) {
    let group = Self.all.filter { $0.kind == kind && $0.rows == rows && $0.round < Sweep.count(10) }
    let valid = group.count { Lab.load(Array(Self.text(of: $0).utf8), file: "design.yaml").graph != nil }
    #expect((valid * 2 > group.count) == (kind != "stream" || rows == .none), "\(valid) are valid")
  }

  /// A tenth is one round of all combinations.
  @Test func `each combination gets a verdict, or an error with its place`() {
    Law.check(Sweep.sample(Self.all, small: Self.all.count / 100), minimumPercent: 50) { combination in
      let text = Self.text(of: combination)
      let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
      guard loaded.graph != nil else {
        #expect(loaded.diagnostics.contains { $0.severity == .error && $0.span.line > 0 }, "\(text)")
        return .skipped("the file is refused")
      }
      let options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions(), stateLimit: 200)
      let report = Lab.check(loaded, options)
      #expect(report.scenarios.count == 1 && report.search?.runs ?? 0 > 0, "\(text)")
      return .checked
    }
  }
}

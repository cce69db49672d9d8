import Checking
import LabEngine
import LabTesting
import Primitives
import Results
import Testing

/// Method: random designs with fixed latencies are checked again, with a setting changed that must not matter.
@Suite struct StableVerdictTests {
  private static func design(_ seed: Int) -> String {
    let text =
      switch seed % 4 {
      case 0: RandomWorkflow.text(seed: UInt64(seed))
      case 1: RandomStates.text(seed: UInt64(seed), isTiny: true)
      default: RandomWorkflow.branchingText(seed: UInt64(seed))
      }
    return text.replacing(/(\d+ms)\.\.\d+ms/) { $0.1 }
  }

  /// The violations of the search, each with its faults; nil if the search is not complete.
  private static func violations(_ text: String, seed: UInt64 = 1, mostRuns: Int = 3_000) throws -> [String]? {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    var options = CheckOptions(run: RunOptions(seed: seed, logs: .ideal))
    options.isTraced = false
    let report = Lab.check(loaded, options) { $0.tried < mostRuns ? .goOn : .stop }
    let search = try #require(report.search, "\(loaded.diagnostics.map(\.message))\n\(text)")
    return search.isComplete ? search.violations.map { "\($0.code) \($0.faults.map(\.text)) \($0.choices.text)" } : nil
  }

  @Test(arguments: 1...UInt64(8), ["1%", "30%"])
  func `a crash is tried after a random failure, whatever the seed draws`(seed: UInt64, share: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, fails: \(share), do: [{write: first}, {write: second, key: id}]}
      channels: {jobs: {kind: queue, max_deliveries: 2}}
      max_outage: 1s
      """
    #expect(try Self.violations(text, seed: seed)?.contains { $0.hasPrefix("partial [\"{crash") } == true)
  }

  @Test(arguments: 1...UInt64(5))
  func `the steps behind several random failures are reached`(seed: UInt64) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: ext}, {call: ext}, {call: ext}, {call: pay, retry: 2}]}
        ext: {kind: external, fails: 50%}
        pay: {do: [{effect: charge}]}
      """
    #expect(try Self.violations(text, seed: seed)?.contains { $0.hasPrefix("dup") } == true)
  }

  @Test func `no verdict depends on the seed, and a lower max_outage breaks nothing`() {
    var passing: [String] = []
    Law.check(Sweep.seeds(400, small: [0, 2, 41, 44]), minimumPercent: 50, enough: 8) { number in
      let text = Self.design(Int(number))
      guard let found = try Self.violations(text) else { return .skipped("the search is incomplete") }
      if found.isEmpty { passing.append(text) }
      let others = try [2, 3].compactMap { try Self.violations(text, seed: $0) }
      for other in others { #expect(other.isEmpty == found.isEmpty, "\(found + other)\n\(text)") }
      return others.count == 2 ? .checked : .skipped("the search is incomplete with another seed")
    }
    Law.check(passing, minimumPercent: 100, label: "max_outage of those that pass") { text throws in
      for limit in ["1s", "3s", "20s", "5m"] {
        #expect(try Self.violations("max_outage: \(limit)\n" + text, mostRuns: .max) == [], "\(limit)\n\(text)")
      }
      return .checked
    }
  }
}

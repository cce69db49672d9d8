import EngineTesting
import LabEngine
import LabTesting
import Testing

/// No run contradicts the report of a passing design: its expectations, its limits, or a redrive that it asks for.
///
/// Method: `ReportChallenge` injects faults at random moments among overlapping requests, with other seeds than the
/// check.
@Suite struct ReportChallengeTests {
  @Test func `no run contradicts the report of a random design`() {
    var tested: [ReportChallenge.Claim: Int] = [:]
    Law.check(Sweep.designs(500, small: 8), minimumPercent: 95, enough: 16) { seed in
      for text in Self.candidates(seed: seed) {
        guard var challenge = ReportChallenge(try graph(text).loaded, seed: seed) else { continue }
        if seed == 285 { challenge.caveat = .breakerProbe }
        try challenge.run(rounds: 3)
        Self.record(challenge.contradictions, of: "seed \(seed)\n\(text)")
        tested.merge(challenge.tested, uniquingKeysWith: +)
        return challenge.tested.isEmpty ? .skipped("every run is too long") : .checked
      }
      return .skipped("the design fails")
    }
    print("challenged:", ReportChallenge.Claim.allCases.map { "\($0) \(tested[$0] ?? 0)" }.joined(separator: ", "))
    #expect(Set(tested.keys) == Set(ReportChallenge.Claim.allCases))
  }

  @Test func `no run contradicts the report of an example`() {
    let names = Sweep.askedDesigns == nil ? Sweep.sample(Files.library, small: 4) : Files.library
    Law.check(names, minimumPercent: 70) { name in
      guard var challenge = ReportChallenge(try Files.load(name), seed: 1) else {
        return .skipped("it shows a failure")
      }
      if name.contains("keyed-ack-before") { challenge.caveat = .toleratedLoss }
      try challenge.run(rounds: 3)
      Self.record(challenge.contradictions, of: name)
      return challenge.tested.isEmpty ? .skipped("every run is too long") : .checked
    }
  }

  /// The first that passes is challenged. One that promises too much still has its limits.
  private static func candidates(seed: UInt64) -> [String] {
    let traffic = (0..<8 as Range<UInt64>).flatMap { draw in
      [true, false].map { RandomTraffic.text(seed: seed + draw << 40, ridesOut: $0) }
    }
    return (seed % 4 == 3 ? [RandomWorkflow.text(seed: seed)] : []) + traffic
  }

  private static func record(_ contradictions: [String], of design: String) {
    if !contradictions.isEmpty { Issue.record("\(design)\n\(contradictions.joined(separator: "\n"))") }
  }
}

import CouplingRuns
import EngineTesting
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: random designs get a `rides_out` and a tolerance with `under`. Whatever their check says holds must also
/// hold under arbitrary faults, which the search did not choose, and agree with the measured limits.
@Suite struct FaultDemandTests {
  @Test func `no arbitrary fault breaks what a check has confirmed`() {
    Law.check(Sweep.seeds(300, small: [34, 35, 36]).map(Int.init), minimumPercent: 20, enough: 7) { number in
      let under = ["long_outage, poison", "drop, duplicate", "crash, long_outage"][number % 3]
      let keys = "rides_out: \(["2s", "40s"][number % 2]), tolerate: [{under: [\(under)], because: rare}, "
      let text = RandomWorkflow.branchingText(seed: UInt64(number)).replacing(/(\d+ms)\.\.\d+ms/) { $0.1 }
        .replacing("tolerate: [", with: keys)
      let design = try ResultDesign(text)
      let graph = try #require(design.loaded.graph)
      let report = design.check()
      let passes = report.search?.violations.allSatisfy(\.breaksRidesOut) == true
      let held = report.expectations.filter { $0.holds && (passes || $0.name.hasPrefix("rides_out")) }.map(\.name)
      let promised = held.contains { $0.hasPrefix("rides_out") } ? graph.expectations.ridesOut[0].length : .zero
      for limit in OutageLimits(measuring: graph, ResultDesign.options).measured
      where limit.bound == .result && limit.request.isAccepted {
        #expect(limit.length * 5 >= promised * 4, "design \(number), \(limit.run.faults.texts)\n\(text)")
      }
      guard !held.isEmpty else { return .skipped("no expectation holds") }
      var faults = ArbitraryFaults(
        Deployment(graph, logs: .ideal), calmLength: .milliseconds(80), seed: UInt64(number), isBrief: true)
      for _ in 0..<40 {
        let fault = faults.next()
        let broken = try design.run([fault.text]).violated.filter(held.contains)
        #expect(broken == [], "design \(number), \(fault.text)\n\(text)")
      }
      return .checked
    }
  }
}

import Checking
import DesignDiff
import EngineTesting
import LabEngine
import Primitives
import Reporting
import Results
import Testing
import Tracing

/// Method: the report of the old version loses its failures, as if its random runs had missed them.
@Suite struct RandomFailureDiffTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}
      pay: {do: [{compute: 1ms}, {effect: charge}]}
    """

  @Test(arguments: [("{effect: charge}", false), ("{effect: charge, key: id}", true)])
  func `the failure of a random run is new only if that run passes in the old version`(step: String, isNew: Bool) throws
  {
    let old = try graph(Self.design.replacing("{effect: charge}", with: step).replacing("1ms", with: "2ms")).loaded
    let new = try graph(Self.design).loaded
    var options = CheckOptions(run: RunOptions(logs: .ideal), faults: 0)
    options.notesWays = true
    options.seeds = 100
    var before = Lab.check(old, options)
    before.search?.violations = []
    var report = try #require(Lab.diff(from: old, to: new))
    report.addFailures(from: (old, before), to: (new, Lab.check(new, options)), options.run) { .goOn }
    #expect(report.changes.contains { $0.change.change.contains("has a new DUP") } == isNew, "\(report.changes)")
  }
}

import LabTesting
import ProgressGraph
import Results
import Testing

/// Method: a consumer only logs a failed call, and the file accepts that in different ways, or not at all.
@Suite struct QuietLossTests {
  @Test(arguments: [
    ("", true), ("at_most_once: [charge]", false), ("tolerate: [{anomaly: LOST, because: rare}]", false),
    ("tolerate: [{anomaly: LOST, of: charge, because: rare}]", false),
    ("tolerate: [{anomaly: LOST, of: jobs, because: rare}]", false),
    ("tolerate: [{anomaly: DUP, because: rare}]", true),
    ("tolerate: [{anomaly: LOST, under: [down, long_outage], because: rare}]", true),
  ])
  func `a short fault that loses accepted work is a warning`(expectations: String, warns: Bool) throws {
    let text = ResultDesign.queued(
      "do: [{call: pay, key: id, on_error: [{compute: log}]}]", rest: "expect: {\(expectations)}")
    let report = try ResultDesign(text).check()
    #expect(report.diagnostics.contains { $0.code == "HW908" && $0.severity == .warning } == warns)
  }

  @Test func `a far jump of a clock is no short fault`() throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/agent-swarm/supervisor.yaml")))
    #expect(try !ResultDesign(text).check().diagnostics.contains { $0.code == "HW908" })
  }

  @Test func `an optional effect gets no warning although it is the only one`() throws {
    let design = try ResultDesign(
      ResultDesign.queued("ack: before, do: [{call: pay, key: id}]", rest: "expect: {at_most_once: [charge]}"))
    #expect(try design.run(["{crash: worker, before: pay}"]).requests.map(\.result) == [.lost])
    #expect(!design.check().diagnostics.contains { $0.code == "HW908" })
  }
}

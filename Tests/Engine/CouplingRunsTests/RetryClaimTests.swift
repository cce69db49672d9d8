import CouplingAnalysis
import CouplingRuns
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: designs whose repeats are known, each of which needs another kind of run.
@Suite struct RetryClaimTests {
  private let worker = NodeID(1)

  private func study(_ text: String) throws -> CouplingStudy {
    CouplingStudy(measuring: try load(text).graph, RunOptions(logs: .ideal))
  }

  private func study(worker: String, steps: String, dedup: String = "forever") throws -> CouplingStudy {
    try study(WorkerDesign(topic: "dlq: true, dedup: \(dedup)", worker: worker, steps: steps).text)
  }

  @Test(arguments: [
    ("work: durable", "{tx: [{write: x}], dedup: false}", "forever", "during: tx"),
    ("work: transactional", "{effect: x}", "forever", "crash: worker"),
    ("work: idempotent", "{effect: x}", "none", "drop: jobs -> web"),
    ("dedup_window: 1h", "{effect: x, key: id}", "forever", "worker"),
  ])
  func `a repeat is in the claim and in both metrics`(node: String, steps: String, dedup: String, fault: String) throws
  {
    let study = try study(worker: node, steps: steps, dedup: dedup)
    let claim = study.retry(of: worker)
    #expect(claim.words == "a retry repeats x")
    #expect(try #require(claim.witness).plan.faults[0].text.contains(fault))
    #expect(study.report.gap.nodes == [worker] && study.report.exposure.exposure(of: "x") == .dup)
  }

  @Test(arguments: [
    ("do: [{send: next}]", "trigger: next, work: idempotent, dedup_window: 1m, do: [{effect: x}]"),
    ("do: [{write: x}, {send: next}]", "trigger: next, dedup_window: 1m, do: [{write: x, key: id}]"),
    ("do: [{call: two, key: id}]", "dedup_window: 1m, do: [{effect: x, key: id}]"),
  ])
  func `the repeat of one node does not clear another`(one: String, two: String) throws {
    let study = try study(
      "nodes: {web: {kind: client, do: [{send: jobs}]}, one: {trigger: jobs, \(one)}, two: {\(two)}}")
    #expect(study.retrySummary == ["one and two: a retry repeats x"])
  }

  @Test func `a duplicate does not hide that the sender retries`() throws {
    let study = try study(WorkerDesign(worker: "ack: before", steps: "{effect: x}").text)
    #expect(study.retry(of: worker).words == "a retry repeats x")
  }

  @Test func `safety without a run is called an estimate`() throws {
    let report = CouplingStudy(measuring: try load(WorkerDesign().text).graph, RunOptions()) { _, _ in .stop }.report
    #expect(report.gap.reading(in: report.graph).sentence.hasSuffix("safe to repeat (estimate)."))
    #expect(report.exposure.reading(in: report.graph).sentence.hasSuffix("at any point (estimate)."))
  }

  @Test(arguments: [("look-then-write", true), ("unique-insert", false)])
  func `races confirm or refute the doubt about a second request`(name: String, repeats: Bool) throws {
    let study = try study(Library.text("double-click/\(name).yaml"))
    #expect(study.report.exposure.exposure(of: "parcel") == (repeats ? .dup : .safe))
    #expect(study.graph.nodeIDs.contains(where: study.report.repeats.isDoubtful) == repeats)
  }

  @Test func `a retry and a duplicate can repeat different effects`() throws {
    let claim = try study(worker: "kind: stream", steps: "{write: count}, {effect: mail}").retry(of: worker)
    #expect(claim.words == "a retry repeats mail; a duplicate repeats count")
  }

  @Test func `a version does not protect against a second request`() throws {
    let design = WorkerDesign(steps: "{write: x, key: account, version: revision}")
    #expect(try study(design.text + "\nexpect: {once: [{x: account}]}").report.exposure.exposure(of: "x") == .dup)
  }

  @Test func `a repeated row of a table counts for its publisher`() throws {
    let design = WorkerDesign(
      steps: "{publish: facts}", channel: "facts: topic\n  lake: {kind: table, from: facts, every: 5s}")
    #expect(try study(design.text).retry(of: worker).words == "a retry repeats lake")
  }

  @Test func `an inbox is safe`() throws {
    let study = try study(worker: "work: none", steps: "{tx: [{write: x}]}")
    #expect(study.retry(of: worker).words == "safe to retry")
    #expect(study.report.gap.reading(in: study.graph).sentence == "Every node that can be retried is safe to repeat.")
  }

  @Test func `each effect of a durable node has its own run`() throws {
    let claim = try study(worker: "work: durable", steps: "{effect: card}, {effect: mail}").retry(of: worker)
    #expect(claim.effects == ["card"] && claim.words == "a retry repeats card and mail")
    #expect(try #require(claim.otherEffects.first).witness.plan.faults[0].text.contains("during: mail"))
  }

  @Test func `a repeated call to an external is an effect at risk`() throws {
    let study = try study(worker: "work: none", steps: "{call: bank}, {write: x, key: id}")
    #expect(study.report.exposure.reading(in: study.graph).sentence == "The effect bank can happen twice.")
  }

  @Test func `a repeat without a run is called an estimate`() throws {
    let report = CouplingReport(try load(WorkerDesign(steps: "{effect: x}").text).graph)
    #expect(report.gap.reading(in: report.graph).sentence.hasSuffix("repeats its effects (estimate)."))
    #expect(report.exposure.reading(in: report.graph).sentence == "The effect x can happen twice (estimate).")
  }

  @Test(arguments: [
    ("gift-card/started-by-the-queue", true), ("support-agent/engine-defaults", true),
    ("bank-transfer/saga-with-hold", true), ("email-notification/queue-and-key", false),
    ("gift-card/started-by-name", false), ("payout/again-on-saturday", false),
  ])
  func `the metrics of a library design follow its runs`(name: String, repeats: Bool) throws {
    let report = try study(Library.text("\(name).yaml")).report
    #expect((report.gap.reading(in: report.graph).tone == .bad) == repeats)
    #expect(report.exposure.effects.contains { $0.exposure == .dup } == repeats)
  }
}

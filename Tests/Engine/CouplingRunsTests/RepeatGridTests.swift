import CouplingAnalysis
import CouplingRuns
import GraphDrawing
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: one consumer, with each kind of node and each form of step. The reference is whether a crash in the
/// simulator repeats the effect.
@Suite struct RepeatGridTests {
  private static let nodes = [
    "work: none", "work: idempotent", "work: transactional", "work: durable", "kind: stream",
    "kind: stream, state: kept",
  ]
  private static let steps = [
    "{effect: x}", "{effect: x, key: id}", "{effect: x, key: uuid}", "{write: x}", "{write: x, key: id}",
    "{write: x, key: uuid}", "{write: x, version: v}", "{tx: [{write: x}]}", "{tx: [{write: x}], dedup: false}",
    "{tx: [{effect: x}]}", "{tx: [{write: y}]}, {write: x}", "{call: bank}", "{call: bank, key: id}",
    "{call: bank, key: uuid}",
  ]
  private static let guarded =
    "{read: x, row: id, found: [{stop: done}]}, {write: x, row: id, if: unchanged, else: [{stop: taken}]}"
  private static let cells =
    nodes.flatMap { node in steps.map { (node, $0) } } + [("work: none", guarded), ("work: durable", guarded)]

  @Test(arguments: Sweep.table(cells))
  func `every answer is that of the simulator`(node: String, step: String) throws {
    let bank = step.contains("bank") ? "bank: {kind: external, idempotency: true, do: [{effect: x}]}" : ""
    let design = WorkerDesign(topic: "dlq: true, dedup: forever", worker: node, steps: step, rest: bank)
    let answers = try RepeatAnswers(design.text + "\nexpect: {at_most_once: [x]}")
    let (graph, worker) = (answers.graph, NodeID(1))
    let repeatsAfterCrash = answers.repeats.contains { $0.run.faults.contains { $0.text.hasPrefix("{crash: worker") } }
    let repeatsAtAll = !answers.repeats.isEmpty
    #expect(answers.search.isComplete)

    let acting = try #require(graph.stepIDs.first { graph[$0].verb.callee != nil } ?? answers.steps(named: "x").first)
    #expect(Protections(GraphIndex(graph))[acting].isEmpty == repeatsAfterCrash)
    let lacksKey = answers.map.contains { $0.lacksKey }
    #expect(lacksKey == repeatsAfterCrash)

    let estimate = CouplingReport(graph)
    #expect(estimate.gap.nodes.contains(worker) == repeatsAfterCrash)
    #expect(estimate.exposure.exposure(of: "x") == (repeatsAfterCrash ? .dup : .safe))

    // A checkpoint does not help against a record that is stored twice.
    let claim = answers.study.retry(of: worker)
    #expect(claim.verdict == (repeatsAfterCrash ? .repeats : repeatsAtAll ? .unsafe : .safe))
    #expect(claim.witness != nil && !claim.isDoubtful)
    #expect(answers.study.report.gap.nodes.contains(worker) == repeatsAfterCrash)
    #expect(answers.study.report.exposure.exposure(of: "x") == (repeatsAtAll ? .dup : .safe))
  }
}

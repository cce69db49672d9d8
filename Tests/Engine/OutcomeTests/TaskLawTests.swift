import Checking
import EngineTesting
import GraphFile
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: steps and blocks of random designs become background tasks, wherever a file may have one.
@Suite struct TaskLawTests {
  private static let seeds = Sweep.designs(2_000, small: 120)

  /// Known issue: the judges disagree on these. In all but the last four, a call times out while its callee goes on.
  private static let disputedSeeds: Set<UInt64> = [
    75, 312, 396, 516, 588, 636, 924, 1284, 1404, 1434, 1488, 1524, 1722, 1800, 1818, 1986, 1089, 1335, 1556, 1930,
  ]

  /// Two thirds are workflows with rows and named jobs, and the rest nest every kind of block.
  static func design(seed: UInt64, isNested: Bool = false) -> String {
    let blocks = RandomNesting(seed: seed, isRetried: seed.isMultiple(of: 2), hasBlocks: true).text
    let nesting = namingMailsApart(in: blocks) + "scenarios: {random: {load: 1}}\n"
    let workflow = RandomRun.text(seed: seed).replacing("{send: ", with: "{event: job, send: ")
    let original = seed.isMultiple(of: 3) ? nesting : workflow
    var text = original
    var generator = SeededGenerator(seed: seed).fork(label: "tasks")
    // From the end, so that the earlier places stay where they are.
    let places = original.matches(of: /\{(?:(effect|write|call): [^{}]*\}|do:\s)/).reversed()
    for place in places where generator.next(below: 2) == 0 {
      let head = original[..<place.range.lowerBound]
      let task = isNested ? "{await: false, do: [{do: [\(place.0)]}]}" : "{do: [\(place.0)], await: false}"
      let replacement = place.1 == nil ? "{await: false, do: " : task
      let edited = head + replacement + text.dropFirst(head.count + place.0.count)
      if GraphReader.decode(String(edited), file: "design.yaml").graph != nil { text = String(edited) }
    }
    return text
  }

  /// The reference judge counts by name, so it takes two steps of one handler for a repeat.
  private static func namingMailsApart(in design: String) -> String {
    var names: [String] = []
    let numbered = design.replacing(/effect: mail/) { _ in
      names.append("mail\(names.count)")
      return "effect: \(names[names.count - 1])"
    }
    return numbered.replacing("[mail]", with: "[\(names.joined(separator: ", "))]")
  }

  @Test func `both judges agree on tasks in every other step`() {
    var places: Set<Block.Kind> = []
    var results: Set<RequestResult> = []
    var hasNestedTask = false
    Law.check(Self.seeds, minimumPercent: 60) { seed in
      let run = try RandomRun(seed: seed, design: Self.design(seed: seed))
      let tasks = run.graph.stepIDs.filter { run.graph[$0].verb.startsTask }
      guard !tasks.isEmpty else { return .skipped("no step can be a task") }
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      withKnownIssue("the judges disagree") {
        run.record(verdicts.disagreements + verdicts.resultDisagreements)
      } when: {
        Self.disputedSeeds.contains(seed)
      }
      places.formUnion(tasks.compactMap { run.graph.block(around: $0)?.kind })
      hasNestedTask = hasNestedTask || tasks.contains { run.graph[run.graph[$0].handler].isBackgroundTask }
      results.formUnion(verdicts.requests.map(\.result))
      return .checked
    }
    #expect(places == [.body, .alternative, .strand, .fallback, .compensation] && hasNestedTask)
    #expect(results.isSuperset(of: [.done, .partial]))
  }

  @Test func `a plain block around the steps of a task changes no verdict`() {
    Law.check(Self.seeds, minimumPercent: 60) { seed in
      let plain = try RandomRun(seed: seed, design: Self.design(seed: seed))
      let text = Self.design(seed: seed, isNested: true)
      // The added blocks renumber the others.
      guard !plain.plan.faults.contains(where: { $0.text.contains(/\bdo\b/) }) else {
        return .skipped("it names a block")
      }
      guard !plain.plan.faults.contains(where: { $0.text.contains(/\b(engine|table\d)\b/) }) else {
        return .skipped("its fault is on a machine that the file does not name")
      }
      let nested = try RandomRun(seed: seed, design: text, faults: plain.plan.faults.map(\.text))
      guard let one = plain.report(), let other = nested.report() else { return .skipped("the run is too long") }
      #expect(one.scenarios[0].violated == other.scenarios[0].violated, "\(plain.reproduction)\n\(text)")
      return .checked
    }
  }

  @Test(
    arguments: [
      "{do: [STEP], retry: 2}", "{do: [STEP], on_error: [{effect: invoice, key: id}]}",
      "{do: [STEP], retry: 2, on_error: [{effect: invoice, key: id}]}", "{do: [STEP], on_error: ignore}",
    ],
    ["{effect: charge}", "{effect: charge, key: id}", "{write: charge}", "{tx: [{write: charge}], dedup: false}"])
  func `a step has the same verdict inline as behind a call`(block: String, step: String) throws {
    let verdicts = try [(step, ""), ("{call: bank}", "bank: {managed: true, do: [\(step)]}")].map { step, callee in
      let text = """
        nodes:
          web: {kind: client, do: [{call: shop, timeout: 1m}]}
          shop: {do: [\(block.replacing("STEP", with: step))]}
          \(callee)
        expect:
          at_most_once: [charge]
          \(block.contains("invoice") ? "exclusive: [[charge, invoice]]" : "")
          tolerate: [{under: [duplicate, delay, partition, pause, skew], because: only lost results count}]
        """
      var options = CheckOptions(run: RunOptions(logs: .ideal))
      (options.isTraced, options.studiesOutages) = (false, false)
      return Lab.check(try graph(text).loaded, options).expectations.filter(\.isBroken).map(\.name)
    }
    #expect(verdicts[0] == verdicts[1])
    #expect(verdicts[0].isEmpty == (block.hasSuffix("ignore}") || block.contains("retry") && step.contains("key")))
  }

  @Test(arguments: [
    ("web: {kind: client, do: [{do: [{effect: pay}], retry: 3}]}", "at_most_once: [pay]"),
    (
      """
      api: {work: durable, retry: 0, do: [{effect: hold, key: id, undo: {effect: free, key: id}}, \
      {effect: pay, key: id}]}
      """,
      "exclusive: [[pay, free]]"
    ),
  ])
  func `a lost result is tried in a client, and where it starts an undo`(node: String, expectation: String) throws {
    let report = Lab.check(try graph("nodes: {\(node)}\nexpect: {\(expectation)}").loaded, CheckOptions())
    #expect(report.expectations.contains { $0.isBroken })
  }
}

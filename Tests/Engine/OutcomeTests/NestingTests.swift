import ClusterModel
import GraphFile
import GraphNodes
import LabEngine
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing
import Tracing

/// Method: designs with nested blocks run, and what their steps did is compared with the model of their control flow.
@Suite struct NestingTests {
  private static let designs = 3_000
  private static let seeds = Sweep.designs(designs, small: 150)

  @Test(arguments: [false, true]) func `an attempt keeps to what the model says of its steps`(hasBlocks: Bool) {
    Law.check(Self.seeds, minimumPercent: 50, label: hasBlocks ? "with blocks" : nil) { seed in
      let run = try Run(RandomNesting(seed: seed, isRetried: false, hasBlocks: hasBlocks).text, seed: seed)
      let (index, note) = (run.index, Comment(rawValue: run.text))
      // A transaction announces only its commit.
      let steps = index.steps(of: index.graph.nodes[1].handlers[0]).filter { !index.graph[$0].verb.isGroup }
      let begun = run.begun.filter(steps.contains)
      guard begun.count > 1 else { return .skipped("only one step ran") }
      for (position, step) in begun.enumerated() {
        let before = begun[..<position]
        #expect(!index.isUnreachable(step), note)
        #expect(before.filter { index.excludes($0, step) || index.neverFollows(step, $0) } == [], note)
        #expect(steps.filter { index.precedes($0, step) && !before.contains($0) } == [], note)
      }
      #expect(run.repeatedByFallback == Set(run.duplicates), note)
      return .checked
    }
  }

  @Test(arguments: [false, true]) func `more mails than one attempt can send are a duplicate`(hasBlocks: Bool) {
    Law.check(Self.seeds, minimumPercent: 10, label: hasBlocks ? "with blocks" : nil) { seed in
      let design = RandomNesting(seed: seed, isRetried: true, hasBlocks: hasBlocks)
      let run = try Run(design.text, seed: seed)
      guard run.effects.count(where: { $0 == "mail" }) > design.mostMails else { return .skipped("too few mails") }
      #expect(run.duplicates.contains("mail"), "\(run.text)")
      return .checked
    }
  }

  @Test(arguments: [false, true]) func `one key in all branches ends every duplicate`(hasBlocks: Bool) {
    Law.check(Self.seeds, minimumPercent: 10, label: hasBlocks ? "with blocks" : nil) { seed in
      let design = RandomNesting(seed: seed, isRetried: true, hasBlocks: hasBlocks).text
      guard try Run(design, seed: seed).duplicates.contains("mail") else { return .skipped("no duplicate") }
      let keyed = try Run(design.replacing(/effect: mail[^}]*/, with: "effect: mail, key: id"), seed: seed)
      #expect(!keyed.duplicates.contains("mail"), "\(keyed.text)")
      return .checked
    }
  }

  @Test func `a stop before the fail of its strand excludes no later step`() throws {
    let strand = "[{read: seen, row: id, missing: [{stop: done}]}, {fail: Refused}]"
    let run = try Run("nodes: {shop: {do: [{parallel: [\(strand), [{compute: log}]]}, {effect: mail}]}}")
    let mail = try #require(run.begun.last)
    #expect(run.effects == ["mail"])
    #expect(run.begun.filter { run.index.excludes($0, mail) } == [])
  }

  /// The first step with the effect never runs, so the order of the steps pairs the wrong two.
  @Test(
    arguments: ["{each: 3, do: [BLOCK]}", "{choose: {again: [BLOCK], done: [BLOCK]}, loop: 3, by: turn}"],
    [false, true])
  func `a fallback repeats only the effect of its own branch or turn`(around: String, failsAfterMail: Bool) throws {
    let unused = "{read: seen, row: id, found: [{effect: mail}]}"
    let rest =
      failsAfterMail ? "{effect: mail}, {fail: Refused}" : "{choose: {a: [{effect: mail}], b: [{fail: Refused}]}}"
    let block = "{do: [\(unused), \(rest)], on_error: [{effect: mail}]}"
    for seed: UInt64 in 1...20 {
      let run = try Run("nodes: {shop: {do: [\(around.replacing("BLOCK", with: block))]}}\n", seed: seed)
      #expect(Set(run.duplicates) == (failsAfterMail ? ["mail"] : []), "\(run.text)")
    }
  }

  @Test func `the random designs nest every kind of block in every other`() throws {
    var pairs: Set<[Block.Kind]> = []
    for seed in 0..<Self.designs where pairs.count < 6 * 6 {
      let graph = try Run.graph(RandomNesting(seed: UInt64(seed), isRetried: false, hasBlocks: true).text)
      pairs.formUnion(graph.stepIDs.map { graph.blocks(around: $0).prefix(2).map(\.kind) }.filter { $0.count == 2 })
    }
    #expect(pairs.count == 6 * 6)
  }

  @Test(arguments: [
    ("{effect: voucher, key: order}", "{effect: voucher, key: payment}", ["voucher"]),
    ("{effect: voucher, key: order}", "{effect: voucher, key: order}", []),
    ("{effect: voucher}", "{effect: voucher}", ["voucher"]),
    ("{write: voucher}", "{write: voucher}", ["voucher"]),
    ("{send: jobs}", "{send: jobs}", ["jobs"]),
    ("{call: psp}", "{call: psp}", ["psp"]),
    ("{each: 2, do: [{effect: voucher}]}", "{effect: voucher}", ["voucher"]),
    ("{send: jobs, key: a}, {send: jobs, key: b}", "{send: jobs, key: b}", ["jobs"]),
    ("{publish: single, event: late}", "{publish: single, event: declined}", ["single"]),
    ("{call: psp, key: order}", "{call: psp, key: payment}", ["psp"]),
    ("{parallel: [[{call: mailer}], [{compute: log}]]}", "{call: mailer}", ["mail"]),
    ("{read: r, row: id, found: [{effect: gift, key: a}]}, {effect: gift, key: c}", "{effect: gift, key: b}", ["gift"]),
    ("{read: r, row: id, found: [{call: psp, key: a}]}, {call: psp, key: c}", "{call: psp, key: b}", ["psp"]),
    ("{each: 2, do: [{call: mailer}]}", "{call: mailer}", ["mail"]),
    ("{effect: voucher, key: a}", "{effect: voucher, key: a}, {effect: voucher, key: b}", []),
    ("{each: 2, do: [{call: post, key: a}]}", "{call: post, key: b}", ["letter"]),
    ("{call: psp, key: id}", "{call: psp, key: id}", []),
    ("{call: forgetful, key: id}", "{call: forgetful, key: id}", ["forgetful"]),
    ("{effect: voucher}", "{effect: apology}", []),
    ("{publish: news, event: late}", "{publish: news, event: declined}", []),
  ])
  func `a retry can repeat an effect in another entry of on_error`(first: String, second: String, doubled: [String])
    throws
  {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{call: pay, on_error: {timeout: [\(first)], Declined: [\(second)]}}]}
        pay: {do: [{fail: Declined}]}
        mailer: {do: [{effect: mail}]}
        post: {kind: external, idempotency: true, do: [{effect: letter}]}
        psp: {kind: external, idempotency: true}
        forgetful: {kind: external, idempotency: true, dedup_window: 10ms}
      expect: {at_most_once: [\(first.contains("single") ? "single" : "")]}
      """
    #expect(try Run(design, faults: ["{drop: shop -> pay}"]).duplicates == doubled)
  }

  @Test(arguments: [("paid", []), ("shipped", ["mail"])])
  func `an entry that splits its effect by event repeats it for each event`(event: String, doubled: [String]) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{publish: news, event: \(event)}]}
        app: {kind: client, do: [{publish: news, event: paid}, {publish: news, event: shipped}]}
        shop:
          trigger: news
          do:
            - call: pay
              on_error:
                timeout: [{effect: mail, key: a}]
                Declined: [{effect: mail, key: a, when: paid}, {effect: mail, key: b, when: shipped}]
        pay: {do: [{fail: Declined}]}
      """
    #expect(try Run(design, faults: ["{drop: shop -> pay}", "{crash: shop, after: work}"]).duplicates == doubled)
  }

  @Test(arguments: [
    "{parallel: [[{effect: mail, key: a}, {stop: done}], [{compute: x}]]}, {effect: mail, key: b}",
    "{each: 3, do: [{choose: {a: [{effect: mail}], b: [{effect: mail}]}}]}",
    "{each: 3, do: [{call: shop}]}",
  ])
  func `the effects of different strands are no duplicate`(steps: String) throws {
    let run = try Run(
      """
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [\(steps)]}
        shop: {do: [{call: pay, on_error: {timeout: [{effect: mail}], Declined: [{effect: mail}]}}]}
        pay: {do: [{fail: Declined}]}
      """)
    #expect(run.effects.count > 1 && run.duplicates == [])
  }
}

/// One request through a design.
private struct Run {
  let text: String
  let index: GraphIndex
  /// In the order of the run.
  private(set) var begun: [StepID] = []
  private var applied: [AppliedEffect] = []
  /// The subjects of the judge's DUP anomalies.
  let duplicates: [String]

  var effects: [String] { applied.map { index.graph[$0.name] } }

  /// The effects that happened both in a block and in its `on_error`. That is `DUP`
  /// (Tests/Engine/OutcomeTests/README.md#blocks).
  var repeatedByFallback: Set<String> {
    let graph = index.graph
    let repeats = applied.filter { effect in
      let catchers = graph.blocks(around: effect.step).filter { $0.kind == .fallback }.map(\.owner)
      return applied.contains {
        $0.name == effect.name && graph.bodies(around: $0.step).contains(where: catchers.contains)
      }
    }
    return Set(repeats.map { graph[$0.name] })
  }

  static func graph(_ text: String) throws -> Graph {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    return try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
  }

  init(_ text: String, faults: [String] = [], seed: UInt64 = 1) throws {
    let graph = try Self.graph(text)
    let deployment = Deployment(graph, logs: .ideal)
    let faults = try faults.map { try GraphReader.decodeFault($0, in: graph).get() }
    var execution = Execution(deployment, load: Load(count: 1, every: .zero), faults: faults, seed: seed)
    while execution.advance() != nil {
      for case .observed(_, .work(let event)) in execution.simulator.events {
        if case .began(_, let step) = event { begun.append(step) }
        if case .effect(let effect) = event { applied.append(effect) }
      }
    }
    self.text = "\(text)seed \(seed)"
    index = GraphIndex(graph)
    duplicates = execution.judgement.anomalies.filter { $0.code == .dup }.map {
      $0.report(in: deployment.graph).subject
    }
  }
}

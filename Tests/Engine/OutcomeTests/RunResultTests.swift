import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Testing
import Tracing

/// Method: one run of a design, and one of a twin that differs in the fact on which its result depends.
@Suite struct RunResultTests {
  private func run(_ design: String, under faults: String..., load: Load? = .single) throws -> ScenarioReport {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    var found: RunPlan?
    if case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault") { found = plan }
    var plan = try #require(found, "\(faults) do not fit: \(loaded.diagnostics.map(\.message))")
    plan.load = load ?? plan.load
    let run = try #require(Lab.run(loaded, plan, RunOptions(), isTold: true).scenarios.first)
    #expect(run.unstruck.isEmpty)
    return run
  }

  @Test func `repeats by runs that finished are no saga of one that gave up`() throws {
    let design = """
      channels: {orders: {product: sqs, lease: 15m, max_deliveries: 3, dlq: true, redrive: support}}
      nodes:
        shop: {kind: client, do: [{send: orders}]}
        issue: {engine: lambda_durable, trigger: orders, do: [{call: cards}, {call: mailer}]}
        cards: {do: [{write: card}]}
        mailer: {do: [{effect: email}]}
      """
    let two = Load(count: 2, every: .milliseconds(1))
    let run = try run(design, under: "{crash: cards, before: work, restart: 100m, nth: 2}", load: two)
    #expect(run.outcome == [.dup, .parked])
  }
}

import Checking
import LabEngine
import ProgressGraph
import Remedies
import Results
import Testing
import Tracing

/// Damage that lies between two kinds of anomaly, or behind a harmless one, still breaks its expectation.
///
/// Method: each design is run under the fault that does the damage, beside a twin run in which nothing is wrong.
@Suite struct UnseenDamageTests {
  private static func run(_ design: String, under faults: String...) throws -> ScenarioReport {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault") else {
      Issue.record("\(faults) do not fit: \(loaded.diagnostics.map(\.message))")
      return ScenarioReport(name: "")
    }
    var report = Lab.run(loaded, plan, RunOptions())
    Lab.advise(onRun: &report, of: loaded, plan, RunOptions())
    return try #require(report.scenarios.first)
  }

  @Test func `a group in two handlers of one node is all or none`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: bank.debit, key: id}, {call: bank.credit, key: id}]}
        bank: {handlers: {debit: [{write: debited, key: id}], credit: [{write: credited, key: id}]}}
      expect: {all_or_none: [[debited, credited]]}
      """
    #expect(try Self.run(design).violated.isEmpty)
    let run = try Self.run(design, under: "{crash: bank, before: credited}")
    #expect(run.outcome.contains(.saga) && run.violated.contains { $0.contains("all_or_none") })
  }

  @Test(arguments: [("none", [AnomalyCode.parked, .stuck]), ("5s", [])])
  func `a dead-letter queue does not end an attempt that waits`(timeout: String, outcome: [AnomalyCode]) throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{call: helper, timeout: \(timeout)}, {effect: report, key: id}]}
        helper: {do: [{effect: part, key: id}]}
      """
    #expect(try Self.run(design, under: "{drop: helper -> worker}").outcome == outcome)
  }

  @Test(arguments: [
    ("[{write: note, key: id}, {reply: ok}, {call: mailer}]", "{crash: shop, before: mailer}"),
    ("[{parallel: [[{compute: x}], [{call: stock}, {call: mailer}]], join: any}]", "{drop: shop -> stock}"),
    ("[{parallel: [[{compute: x}], [{call: stock}, {call: mailer}]], join: any}]", "{crash: shop, at: 100ms}"),
  ])
  func `an effect that never comes breaks eventually`(steps: String, fault: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, key: id, retry: 3}]}
        shop: {do: \(steps)}
        stock: {latency: 200ms, do: [{read: level}]}
        mailer: {do: [{effect: mail, key: id}]}
      expect: {eventually: [mail]}
      """
    #expect(try Self.run(design).violated.isEmpty)
    #expect(try Self.run(design, under: fault).violated.contains { $0.contains("eventually") })
  }

  private static func checkout(_ steps: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop.checkout}, {call: shop.webhook}]}
      shop: {handlers: {checkout: \(steps), webhook: [{effect: mail, key: payment}]}}
      bank: {do: [{read: balance}]}
    expect: {once: [mail]}
    """
  }

  @Test(arguments: [
    "[{choose: {a: [{effect: mail, key: order}], b: [{effect: mail, key: order}]}, weights: {a: 1, b: 999}}]",
    "[{call: bank, on_error: [{effect: mail, key: order}, {fail: declined}]}, {effect: mail, key: order}]",
    "[{parallel: [[{effect: mail, key: order}], [{compute: x}]]}]",
  ])
  func `an effect under two keys is doubled wherever its step stands`(steps: String) throws {
    #expect(try Self.run(Self.checkout(steps)).outcome == [.dup])
  }

  @Test func `a fault is not blamed for what happens without it`() throws {
    let design = Self.checkout("[{effect: mail, key: order}]")
    #expect(try Self.run(design, under: "{delay: web -> shop, by: 1ms}").needsNoFault)
    #expect(try !Self.run(Self.checkout("[{write: row}]"), under: "{duplicate: web -> shop}").needsNoFault)
  }
}

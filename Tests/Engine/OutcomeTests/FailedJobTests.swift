import LabEngine
import Results
import Testing
import Tracing

/// Method: a job fails while `mailer` is down, and each design does something else with it. Twins differ in one step.
@Suite struct FailedJobTests {
  private func violated(_ design: String, under faults: [String]) throws -> [String] {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, load: "1", faults: faults, as: "fault") else {
      return loaded.diagnostics.map(\.message)
    }
    return try #require(Lab.run(loaded, plan, RunOptions(logs: .ideal)).scenarios.first).violated
  }

  private func violated(
    _ nodes: String..., later: String = "dlq: true", goal: String = "expect: {once: [], eventually: [mail]}",
    outage: String = "1h"
  ) throws -> [String] {
    let design = """
      channels:
        jobs: {kind: queue, dlq: later, max_deliveries: 2}
        later: {kind: queue, \(later)}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        \(nodes.joined(separator: "\n  "))
        logger: {do: [{compute: log}]}
        mailer: {do: [{effect: mail, key: id}]}
      \(goal)
      """
    return try violated(design, under: ["{down: mailer, for: \(outage)}"])
  }

  @Test(arguments: [
    ("{call: mailer}", true), ("{effect: alert}", true), ("{call: mailer, on_error: ignore}", false),
    ("{compute: log}", false), ("{read: job, row: id, found: [{call: mailer}]}", false),
    ("{call: mailer, on_error: [{effect: alert}]}", true), ("{call: mailer, on_error: [{call: logger}]}", false),
  ])
  func `a consumer of dead letters has to keep the failure visible`(step: String, holds: Bool) throws {
    let broken = try violated(
      "worker: {trigger: jobs, do: [{call: mailer}]}", "second: {trigger: later, do: [\(step)]}")
    #expect(broken == (holds ? [] : ["eventually mail"]))
  }

  @Test func `a job that its retry queue drops is not parked`() throws {
    let worker = "worker: {trigger: [jobs, later], do: [{call: mailer}]}"
    #expect(try violated(worker) == [])
    #expect(try violated(worker, later: "max_deliveries: 2") == ["eventually mail"])
  }

  @Test func `a fallback parks a job in a queue that has an owner`() throws {
    let worker = "worker: {trigger: jobs, do: [{call: mailer, on_error: [{send: later}]}]}"
    #expect(try violated(worker, later: "redrive: ops") == [])
    #expect(try violated(worker) == ["eventually mail"])
    let stopping = worker.replacing("later}]}", with: "later}, {stop: parked}]}, {write: done}")
    #expect(try violated(stopping, later: "redrive: ops", goal: "expect: {eventually: [mail, done]}") == [])
  }

  @Test(arguments: ["mailer.metric", "mailer.send"], [(", {effect: note}", true), ("", false)])
  func `a consumer whose call fails keeps a dead letter only by an alert`(call: String, then: (String, Bool)) throws {
    let (alert, holds) = then
    let design = """
      channels: {jobs: {kind: queue, dlq: true, max_deliveries: 2}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{write: order, key: id}, {call: mailer.send}]}
        second: {trigger: jobs.dlq, do: [{call: \(call), on_error: ignore}\(alert)]}
        mailer: {handlers: {send: [{effect: mail, key: id}], metric: [{effect: count}]}}
      expect: {once: [], all_or_none: [[order, mail]]}
      """
    #expect(try violated(design, under: ["{down: mailer, for: 1h}"]) == (holds ? [] : ["all_or_none order, mail"]))
  }

  @Test(arguments: [("{write: failure}", true), ("{compute: log}", false), ("{stop: failed}", false)])
  func `a fallback without an effect ignores the error`(step: String, holds: Bool) throws {
    let worker = "worker: {trigger: jobs, do: [{call: mailer, on_error: [\(step)]}]}"
    let broken = try violated(worker, goal: "workflow: {must_complete: true}\nexpect: {once: [mail]}")
    #expect(broken == (holds ? [] : ["once mail", "eventually mail"]))
  }

  @Test func `a parked job makes up for a lost fast path`() throws {
    let fast = "worker: {trigger: jobs, do: [{send: later}, {call: mailer, await: false}]}"
    #expect(try violated(fast, "second: {trigger: later, do: [{call: mailer}]}") == [])
  }

  @Test func `a job that requeues itself finds its own claim`() throws {
    let claim = "{read: claim, row: id, found: [{stop: seen}]}, {write: claim, row: id}"
    let worker =
      "worker: {trigger: [jobs, later], do: [\(claim), {call: mailer, on_error: [{send: later, delay: 1m}]}]}"
    #expect(try violated(worker, goal: "expect: {once: [mail]}", outage: "1s") == ["once mail"])
  }

  @Test(arguments: [("refunded", true), ("settled", false)])
  func `an event that no step handles owes what eventually lists`(event: String, holds: Bool) throws {
    let design = """
      nodes:
        till: {kind: client, do: [{publish: sales, event: \(event)}]}
        web: {kind: client, do: [{publish: sales, event: paid}, {publish: sales, event: refunded}]}
        office: {trigger: sales, do: [{compute: parse}, {effect: receipt, when: paid}, {effect: credit, when: refunded}]}
      expect: {once: [], eventually: [receipt]}
      """
    #expect(try violated(design, under: []) == (holds ? [] : ["eventually receipt"]))
  }
}

import CouplingRuns
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Searching
import Testing
import Tracing

/// Method: each limit is run again from the text of its fault, and a tenth shorter. Where a design has one path, the
/// effects in the trace must also agree with the result, which is not read from a trace.
@Suite struct LimitTests {
  private let options = RunOptions()

  @Test func `every limit of a random design is true`() {
    Law.check(Sweep.seeds(300), minimumPercent: 60) { seed in
      let text =
        switch seed % 4 {
        case 0: RandomCalls.text(seed: seed)
        case 1: RandomWorkflow.text(seed: seed)
        case 2: RandomStates.text(seed: seed)
        default: RandomWorkflow.branchingText(seed: seed)
        }
      return try checkLimits(text) > 0 ? .checked : .skipped("no limit was measured")
    }
  }

  @Test func `every limit of the library is true`() throws {
    // A small sample can consist of designs with one or two limits.
    let saga = "checkout/durable-orchestrator.yaml"
    let counts = try ([saga] + Sweep.sample(Library.names).filter { $0 != saga }).map {
      try checkLimits(Library.text($0))
    }
    #expect(counts.reduce(0, +) > 2 * counts.count)
  }

  @Test func `the caller that gives up first sets the limit`() throws {
    let limits = try limits(
      """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        saga: {trigger: jobs, work: durable, do: [{call: pay.hold}, {wait: 10m}, {call: pay.take, retry: 3}]}
        pay: {handlers: {hold: [{effect: held}], take: [{effect: taken}]}}
      """)
    let pay = try #require(limits.measured.first { $0.place == "pay" })
    // The three waits are 100, 200 and 400 ms, each with a tenth of jitter.
    #expect((.milliseconds(600)...SimDuration.milliseconds(780)).contains(pay.length) && pay.request.result == .partial)
  }

  @Test(arguments: [("", OutageLimit.Bound.result), ("max_outage: 1m", .maxOutage)])
  func `a consumer is down before it takes its record`(setting: String, bound: OutageLimit.Bound) throws {
    let limits = try limits(
      """
      \(setting)
      channels: {jobs: {kind: queue, retention: 1h}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, ack: before, do: [{effect: mail}]}
      """)
    #expect(limits.measured.first?.bound == bound)
  }

  @Test func `an outage in the middle of a request has a limit of its own`() throws {
    let limits = try limits(
      """
      horizon: 7d
      nodes:
        customer: {kind: client, do: [{call: loan.apply, key: loan_id, timeout: 2s, retry: 3}]}
        loan:
          work: durable
          handlers:
            apply:
              - {write: credit_held, key: loan_id, undo: {write: credit_released, key: loan_id}}
              - reply: accepted
              - {call: officer, key: loan_id}
              - {wait: approval, timeout: 3d, else: [{fail: expired}]}
              - {effect: money_paid, key: loan_id}
            approve: [{signal: approval, key: loan_id}]
        officer:
          work: durable
          do: [{reply: received}, {compute: read_it, takes: 26h}, {call: loan.approve, key: loan_id}]
      workflow: {start: customer, core: [loan, officer], must_complete: true}
      expect: {once: [money_paid], all_or_none: [[credit_held, money_paid]], rides_out: 5m}
      """)
    #expect(limits.measured.map(\.request.result) == [.refused, .done])
    #expect(limits.midRequest.map { "\($0.place) \($0.request.result)" } == ["loan undone", "officer undone"])
  }

  @Test func `a limit is that of unlucky backoffs`() throws {
    let pay = try #require(try limits(Self.retrying("jitter: 50%")).measured.last)
    // Half of 1 + 2 + 4 + 8 s, and 1.1 s, since all four are rarely that short.
    #expect((.milliseconds(8_200)...SimDuration.milliseconds(8_700)).contains(pay.length))
  }

  @Test func `the refund of a declined request has a limit`() throws {
    let limits = try limits(
      """
      channels: {refunds: {kind: queue, lease: 5s, max_deliveries: 2, dlq: true, redrive: billing}}
      nodes:
        web: {kind: client, do: [{call: shop, key: id}]}
        shop:
          work: durable
          do: [{reply: accepted}, {effect: charge, key: id, undo: {send: refunds, key: id}}, {call: stock, key: id}]
        stock: {do: [{choose: {have: [{write: reserved, key: id}], none: [{fail: SoldOut}]}}]}
        refunder: {trigger: refunds, do: [{call: bank, key: id}]}
        bank: {do: [{effect: refund, key: id}]}
      expect: {compensated_by: {charge: refund}}
      """)
    let bank = try #require(limits.measured.first { $0.place == "bank" })
    #expect(bank.request.result == .parked && (.seconds(4)...SimDuration.seconds(6)).contains(bank.length))
    #expect(limits.unused == [])
  }

  @Test func `the runs for limits are judged`() throws {
    let text = Self.retrying("jitter: none") + "\nexpect: {rides_out: {pay: 1m}}"
    let graph = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
    let study = OutageStudy(from: .init(of: graph, options) { .goOn }, crew: OneByOne())
    #expect(study.tally.findings.contains { $0.breaksRidesOut })
  }

  private static func retrying(_ setting: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop, key: id}]}
      shop: {work: durable, do: [{reply: accepted}, {call: pay, key: id, retry: 4, backoff: 1s, \(setting)}]}
      pay: {do: [{effect: charge, key: id}]}
    """
  }

  @Test func `a search that is stopped names what it left out`() throws {
    let graph = try #require(Lab.load(Array(RandomCalls.text(seed: 0).utf8), file: "design.yaml").graph)
    let limits = OutageLimits(measuring: graph, options) { .stop }
    #expect(limits.measured.isEmpty && limits.omitted == graph.outagePlaces.map(graph.name(of:)))
  }

  private func limits(_ text: String) throws -> OutageLimits {
    OutageLimits(measuring: try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph), options)
  }

  private func checkLimits(_ text: String) throws -> Int {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph)
    let hasOnePath = !text.contains(/choose|row|on_error|join|cache|at_most_once|fails|else/)
    let measured = try limits(text).all
    for limit in measured {
      func run(_ faults: [String]) throws -> (results: [RequestResult], effects: Set<String>) {
        var read: RunPlan?
        if case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, choices: limit.run.choices, as: "") {
          read = plan
        }
        var plan = try #require(read, "\(faults)")
        plan.load = limit.run.load(in: graph)
        let report = Lab.run(loaded, plan, options, isTold: hasOnePath).scenarios[0]
        let events = report.trace.filter { [.did, .wrote].contains($0.verb) && $0.step <= report.recoveryStep ?? .max }
        return (report.requests.map(\.result), Set(events.compactMap { $0.subject.map { "\($0)" } }))
      }
      let fault = limit.run.faults[0].text
      let (usual, calm) = try run([])
      // On a path that the design declines, a harmless outage has that result.
      let harmless = usual.first { $0 != .done } ?? .done
      let beyond = try run([fault])
      #expect(beyond.results.first { $0 != .done } ?? .done == limit.request.result, "\(fault)\n\(text)")
      #expect(limit.bound == .result ? limit.request.result != .done : limit.request.result == harmless)
      #expect(limit.request.result != .done || beyond.effects.isSuperset(of: calm), "\(fault)\n\(text)")
      guard case let length = limit.length.microseconds / 1_000 * 9 / 10, length > 0 else { continue }
      let within = try run([fault.replacing(/\w+\}$/, with: "\(length)ms}")])
      #expect(
        Set(within.results) == Set(usual) && within.effects.isSuperset(of: calm), "\(length)ms of \(fault)\n\(text)")
    }
    return measured.count
  }
}

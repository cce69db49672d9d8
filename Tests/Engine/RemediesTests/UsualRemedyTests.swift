import DesignRules
import Diagnostics
import LabEngine
import Results
import Testing

@testable import Remedies

/// Method: common mistakes in `Fixtures/patterns`, and the first remedy that a whole search finds for each.
@Suite struct UsualRemedyTests {
  private static let remedies: [(design: String, patterns: [RemedyPattern], text: String)] = [
    ("activation", [], "exhausted: pause"),
    ("agent", [.idempotencyKey], "recorded: true"),
    ("checkout", [.idempotencyKey], "{call: stripe, timeout: 3s, key: order_id}"),
    ("coupon", [.uniqueInsert, .outbox], "if: unchanged, else: [{stop: used}]"),
    ("declined", [.idempotencyKey], "do: [{call: stripe"),
    ("event-first", [.outbox], "{tx: [{write: address}, {publish: users}]}"),
    ("fulfil", [.saga], "{reply: accepted}\n      - {call: payments.charge"),
    ("invoices", [.idempotencyKey], "{call: stripe, key: request_id}"),
    ("order-event", [.outbox, .deadLetters], "{effect: label, key: order_id}"),
    ("outage", [], "max_deliveries: 10, redrive: ops, backoff: [10m]"),
    ("points", [.idempotencyKey], "{write: points, key: request_id}"),
    ("push-hook", [.storeThenReply], "verify_signature\n      - send: ci-jobs\n      - reply: accepted"),
    ("remedy-disables-error-branch", [], "exhausted: fail"),
    ("seat", [.conditionalWrite], "from: [free], else: [{fail: Taken}]"),
    ("seen-first", [.idempotencyKey], "{call: bank, key: payment_id}\n      - {write: seen"),
    ("slow-hook", [.storeThenReply], "hooks: {do: [{send: hooks-jobs}]}"),
    ("status-then-event", [.outbox], "{tx: [{write: order, to: confirmed}, {send: to_pay}]}"),
    ("trip", [.irreversibleStepLast], "mailer: {do: [{effect: confirmation_email, key: trip_id}]}"),
    ("username", [.uniqueInsert, .outbox], "else: [{fail: Exists}]"),
    ("video", [.claimAndSweep], "{effect: rendition, key: video_id}"),
    ("wallet", [.conditionalWrite, .outbox], "{effect: receipt, key: request_id}"),
    ("webhook", [.storeThenReply], "hooks: {do: [{send: hooks-jobs}, {reply: ok}]}"),
  ]

  private func design(_ name: String) throws -> LoadedGraph { load(try fixture("patterns/\(name).yaml")) }

  private func changes(of kind: RemedyKind, at node: String, in design: LoadedGraph) throws -> [Change] {
    Array(Proposer(try #require(Draft(design)), about: [node]).proposals(of: kind).joined())
  }

  @Test(arguments: remedies)
  func `the first remedy is the usual one`(name: String, patterns: [RemedyPattern], text: String) throws {
    let fix = try #require(plan(try design(name)).fixes.first)
    #expect(patterns.allSatisfy(fix.changes.compactMap(\.pattern).contains), "\(fix.changes.title)")
    #expect(fix.text.contains(text), "\(fix.text)")
    #expect(fix.behaviorChanges.isEmpty && fix.changes.reluctance < Change.Burden.lastResort.rawValue)
  }

  @Test func `a status update before a message is a dual write`() throws {
    #expect(check(try design("status-then-event")).problems.map(\.code) == ["HW201"])
    // A redelivery repeats an update without a guard, and then sends the message.
    let unguarded = try fixture("patterns/status-then-event.yaml").replacing("read: order, missing:", with: "do:")
    #expect(!check(load(unguarded)).findings.contains { $0.code == "HW201" })
  }

  @Test func `an effect that leaves a transaction stays before the message that reports it`() throws {
    let text = """
      channels: {issued: {kind: topic}}
      nodes:
        web: {kind: client, do: [{call: policies}]}
        policies: {do: [{tx: [{write: policy}, {effect: premium}, {publish: issued}]}]}
      """
    let moves = try changes(of: .reorder, at: "policies", in: load(text))
    let edited = String(decoding: try #require(Draft(load(text))).making(moves).bytes, as: UTF8.self)
    #expect(edited.contains("[{effect: premium}, {tx: [{write: policy}, {publish: issued}]}]"))
  }

  @Test func `a claim about another system is an assumption`() throws {
    let undo = try #require(changes(of: .undo, at: "trip", in: design("trip")).first { $0.subject == "trip -> mailer" })
    #expect(undo.assumption?.claim == "`confirmation_email` can be taken back" && undo.isLastResort)
    let idempotent = try changes(of: .idempotent, at: "wallet", in: design("wallet"))
    #expect(idempotent.assumptions == ["the receiver of `receipt` drops a repeat by the id of the request"])
  }

  @Test(arguments: [("temporal", true), ("inngest", false)])
  func `retries stay within the limit of the engine`(engine: String, isEndless: Bool) throws {
    let draft = try #require(Draft(load(try fixture("patterns/trip.yaml").replacing("temporal", with: engine))))
    let changes = Proposer(draft, about: ["trip"]).instances(of: .irreversibleStepLast).joined()
    #expect(changes.contains { $0.kind == .retry } == isEndless)
  }

  @Test func `a named run has a key on its start, which the engine remembers`() throws {
    let draft = try #require(Draft(try design("second-run")))
    let proposal = try #require(Proposer(draft, about: ["flow"]).instances(of: .namedRun).last)
    #expect(proposal.title == "a named run for `flow`")
    #expect(proposal.flatMap(\.summary) == ["+ key: booking_id", "+ dedup_window: forever"])
  }
}

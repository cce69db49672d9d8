import DesignRules
import LabEngine
import Testing

@testable import Remedies

/// Method: a design has its remedy written into it as `«before|after»`, and the search must find exactly that text.
@Suite struct WorkflowRemedyTests {
  private static func workflow(_ steps: String, _ rest: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: order, key: id, retry: 3}]}
      order: {work: durable, do: [{reply: started}, \(steps)]}
    \(rest)

    """
  }

  private static let designs = [
    workflow(
      "{call: peer}, {wait: pong, early: «dropped|kept», timeout: 1d, else: [{effect: alarm, key: id}]}",
      "  peer: {do: [{signal: pong}]}\nexpect: {never: [alarm]}"),
    workflow(
      "{effect: done, key: id}, {call: peer}, {wait: pong, early: «dropped|kept, timeout: 7d»}",
      "  peer: {do: [{signal: pong}]}\nexpect: {once: [done]}"),
    workflow(
      "{call: bank, key: id, is: {declined: [{stop: unpaid}]}}, {effect: parcel, key: id}",
      """
        bank:
          kind: external
          idempotency: true
          do: [{choose: {good: [{effect: charge, key: id}], bad: [{reply: declined}]}«|, recorded: true»}]
      expect: {all_or_none: [[charge, parcel]]}
      """),
    workflow(
      "{do: [{effect: invoice«|, key: id»}, {call: cards, key: id}], retry: forever}",
      "  cards: {do: [{effect: charge, key: id}]}\nexpect: {once: [invoice, charge]}"),
    workflow(
      "{wait: {approved: [{effect: refund«|, key: id»}], rejected: []}, from: outside}",
      "expect: {at_most_once: [refund]}"),
    workflow(
      "{call: bank, key: id, is: {ok: [{do: [{effect: parcel«|, key: id»}]}]}}",
      "  bank: {do: [{compute: score}]}\nexpect: {at_most_once: [parcel]}"),
    workflow(
      "{do: [{choose: {a: [{effect: gift, key: id}], b: [{effect: coupon, key: id}]}«|, recorded: true»}], retry: 3}",
      "expect: {exclusive: [[gift, coupon]]}"),
    workflow(
      "{effect: «parcel|charge», key: id}, {effect: «charge|parcel», key: id}",
      "expect: {implies: [{if: parcel, then: charge, always: true}]}"),
    """
    channels: {messages: {kind: queue, dlq: true, redrive: support}}
    nodes:
      user: {kind: client, do: [{send: messages, key: id}]}
      bot:
        work: durable
        trigger: messages
        serial: {by: thread_id, busy: «replace|wait»}
        do: [{effect: debit, key: id}, {compute: think, takes: 2s}, {effect: credit, key: id}]
    expect: {all_or_none: [[debit, credit]]}

    """,
  ]

  @Test(arguments: designs) func `the search finds the natural remedy`(design: String) {
    let marks = /«(.*?)\|(.*?)»/
    let fixes = plan(load(design.replacing(marks) { $0.1 })).fixes.map(\.text)
    #expect(fixes.contains(design.replacing(marks) { $0.2 }))
  }

  @Test(arguments: [
    ("{call: pay}", true), ("{call: pay, is: {ok: []}}", false), ("{call: pay, on_error: [{effect: alarm}]}", false),
    ("{do: [{call: pay}], on_error: [{effect: alarm}]}", false),
  ])
  func `no edit bypasses the steps for an answer or an error`(step: String, isEdited: Bool) throws {
    let draft = try #require(Draft(load(Self.workflow(step, "  pay: {do: [{effect: charge}]}"))))
    for kind in [RemedyKind.queue, .event, .optional] {
      #expect(Proposer(draft, about: ["pay"]).proposals(of: kind).isEmpty != isEdited)
    }
  }

  @Test func `a cancellation keeps its policy and its field`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: order.run}, {call: order.cancel}]}
        order:
          serial: {by: id, busy: replace}
          handlers: {run: [{read: stock, row: sku}, {write: stock, row: sku}], cancel: [{reply: cancelled}]}
      """
    let proposer = Proposer(try #require(Draft(load(text))), about: ["order"])
    #expect([RemedyKind.busy, .lock].flatMap(proposer.proposals).isEmpty)
  }

  @Test(arguments: [(RemedyKind.fewerRetries, "], retry: 3, "), (.timeouts, "within: 1s"), (.propagation, "100ms}")])
  func `a setting is changed on the block that has it`(kind: RemedyKind, edit: String) throws {
    let block = "{do: [{call: pay}], retry: forever, within: 100ms, on_error: ignore}"
    let draft = try #require(Draft(load(Self.workflow(block, "  pay: {latency: 500ms, do: [{effect: charge}]}"))))
    let texts = Proposer(draft, about: ["order"]).proposals(of: kind).map {
      String(decoding: draft.making($0).bytes, as: UTF8.self)
    }
    #expect(texts.contains { $0.contains(edit) })
  }
}

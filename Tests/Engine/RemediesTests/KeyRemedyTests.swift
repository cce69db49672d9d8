import LabEngine
import ProgressGraph
import Testing

@testable import Remedies

/// No proposed key takes two items, or two requests that only share a row, for the same work.
@Suite struct KeyRemedyTests {
  private func keyingLastStep(of text: String) throws -> String {
    let draft = try #require(WhatIfDraft(load(text))).draft
    let step = try #require(draft.graph.stepIDs.last)
    return String(decoding: draft.making([Proposer(draft, about: []).key("order_id", on: step)]).bytes, as: UTF8.self)
  }

  @Test(arguments: ["effect: charge, key: order_id", "write: charge"])
  func `work for an item gets the item's key`(step: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{each: 2, by: part_id, do: [{call: pay}]}]}
        pay: {do: [{\(step)}]}
      """
    #expect(try keyingLastStep(of: text).contains("charge, key: part_id"))
    #expect(try keyingLastStep(of: text).contains("# in code: key (joined with the request's id)"))
  }

  @Test(arguments: [(", key: order_id", "    idempotency: true"), ("", "")])
  func `a provider gets a key for each item from its caller`(key: String, setting: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: payouts}]}
        payouts: {work: durable, do: [{reply: ok}, {each: 2, by: line_id, do: [{call: bank\(key)}]}]}
        bank:
          kind: external
          do: [{effect: transfer\(key)}]
      \(setting)
      expect: {once: [{transfer: line_id}]}
      """
    let fix = try #require(plan(load(design), mostRuns: 3_000).offers.first)
    #expect(fix.text.contains("{call: bank, key: line_id}"), "\(fix.text)")
  }

  @Test(arguments: [
    ("user_id", "[]", "request_id"), ("order_id", "[checkout_id]", "checkout_id"), ("order_id", "[]", "order_id"),
    ("idempotency_key", "[]", "idempotency_key"),
  ])
  func `a charge does not take the key of a row that many requests use`(key: String, unique: String, field: String)
    throws
  {
    let text = """
      workflow: {unique: \(unique)}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{write: emptied, key: \(key)}, {write: audit, key: checkout_id}, {effect: charge}]}
      expect: {once: [charge, emptied]}
      """
    #expect(Proposer(try #require(Draft(load(text))), about: ["shop"]).keyFields == [field])
  }

  @Test(arguments: [("user_id", "request_id"), ("checkout_id", "checkout_id")])
  func `a charge does not take the key of an effect that happens once for each user`(key: String, field: String) throws
  {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{effect: welcome, key: \(key)}, {effect: charge}]}
      expect: {once: [charge]}
      """
    #expect(Proposer(try #require(Draft(load(text))), about: ["shop"]).keyFields == [field])
  }

  @Test func `a key stays if the file says that requests with its value are the same work`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: lender}]}
        lender: {do: [{write: schedule, key: loan_id}, {effect: wire, key: loan_id}]}
      expect: {once: [wire, {schedule: loan_id}], all_or_none: []}
      """
    let counted = text.replacing("[wire,", with: "[{wire: loan_id},")
    #expect(try keyingLastStep(of: text) == counted)
    #expect(plan(load(text)).fixes.map(\.text) == [counted])
  }

  @Test func `an effect gets the key of the row that its work uses up`() throws {
    let text = """
      rows: {account: {by: account_id, states: [open, closed], initial: open}}
      nodes:
        app: {kind: client, do: [{call: teller}]}
        teller:
          do:
            - {write: account, from: [open], to: closed, else: [{stop: closed}]}
            - {effect: payout, key: transfer_id}
      expect: {once: [payout]}
      """
    #expect(try keyingLastStep(of: text).contains("key: account_id"))
  }
}

import Checking
import LabEngine
import Results
import SpanChecking
import Testing

/// Method: outlines of one request to a shop whose design has blocks, answers, or expectations for every moment.
@Suite struct ObservedWorkflowTests {
  private func shop(_ steps: String, _ spans: [String], settings: String = "", keys: String = "") throws
    -> ObservedSystem
  {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 1m}]}
        shop: {\(settings)do: [\(steps)]}
      \(keys)
      """
    let outline = ["shop server POST 0-9000"] + spans.map { "  shop " + $0 }
    return try observe(design, outline.joined(separator: "\n"), isComplete: true)
  }

  private static let twoPasses = [
    "internal mail 1-2", "internal label 3-4 !", "internal mail 5-6", "internal label 7-8",
  ]

  @Test(arguments: [(", key: id", 1, []), ("", 1, ["DUP mail"]), (", key: id", 0, ["HW601 shop", "HW604 shop"])])
  func `a block may repeat its steps, but not their effects`(key: String, retries: Int, expected: [String]) throws {
    let system = try shop("{do: [{effect: mail\(key)}, {effect: label, key: id}], retry: \(retries)}", Self.twoPasses)
    #expect(system.findings == expected)
  }

  @Test func `a block limits its attempts and keeps its order`() throws {
    let block = "{do: [{effect: mail, key: id}, {effect: label, key: id}], retry: 1}"
    #expect(try shop(block, Self.twoPasses + ["internal mail 9-10"]).findings == ["HW604 shop"])
    #expect(try shop(block, ["internal label 1-2", "internal mail 3-4"]).findings == ["HW603 shop"])
  }

  @Test func `a write that a block repeats is a duplicate`() throws {
    let spans = ["client main 1-2 sql=INSERT+INTO+orders", "client main 5-6 sql=INSERT+INTO+orders"]
    #expect(
      try shop("{do: [{write: order}], retry: 1}", spans, keys: "expect: {once: [order]}").findings == ["DUP order"])
  }

  @Test(arguments: [(", on_error: ignore", []), ("", ["PARTIAL shop"])])
  func `a caught error leaves no step missing`(keys: String, expected: [String]) throws {
    let spans = ["internal mail 1-2", "internal label 3-4 !"]
    #expect(try shop("{effect: mail}, {do: [{effect: label}]\(keys)}", spans).findings == expected)
  }

  @Test(arguments: [("1s", ["HW604 shop"]), ("5s", [])])
  func `no step begins after the deadline`(limit: String, expected: [String]) throws {
    let spans = ["internal mail 1-2", "internal label 3000-3001"]
    #expect(try shop("{do: [{effect: mail}, {effect: label}], within: \(limit)}", spans).findings == expected)
  }

  private static let approval = "{wait: {approved: [{effect: refund}], rejected: [{effect: letter}]}, from: outside}"

  @Test func `an attempt takes one arm`() throws {
    let system = try shop(Self.approval, ["internal refund 1-2"])
    #expect(system.findings == [] && system.gaps.contains("which answer came"))
    #expect(try shop(Self.approval, ["internal refund 1-2", "internal letter 3-4"]).errors.contains("HW601 shop"))
  }

  @Test func `an expectation for every moment does not pass unjudged`() throws {
    let keys = "expect: {implies: [{if: refund, then: approved, always: true}]}"
    let system = try shop(Self.approval, ["internal refund 1-2"], keys: keys)
    #expect(system.verdict == .inconclusive && system.gaps.contains("which signals were taken"))
  }

  @Test(arguments: [
    ("refund 1-2", false, Verdict.fail), ("refund 1-2 !", true, .inconclusive), ("letter 1-2", false, .inconclusive),
    ("letter 1-2", true, .pass),
  ])
  func `a forbidden effect passes only if its span is known and absent`(span: String, isNamed: Bool, verdict: Verdict)
    throws
  {
    let keys = "expect: {never: [refund]}\n" + (isNamed ? "spans: {names: {shop/refund: {name: refund}}}" : "")
    let system = try shop(Self.approval, ["internal " + span], keys: keys)
    #expect(system.verdict == verdict)
    #expect(system.findings == (verdict == .fail ? ["STATE refund"] : []))
  }

  @Test(arguments: [("wait", Verdict.fail), ("join", .inconclusive)])
  func `a request that may have joined a run is not lost`(policy: String, verdict: Verdict) throws {
    let system = try shop(
      "{effect: mail}", ["internal mail 1-2\nshop server POST 1-9000"],
      settings: "concurrency: 2, serial: {by: id, busy: \(policy)}, ", keys: "expect: {once: [mail]}")
    #expect(system.verdict == verdict)
  }
}

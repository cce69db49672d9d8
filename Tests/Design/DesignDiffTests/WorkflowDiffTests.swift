import DesignDiff
import GraphFile
import ProgressGraph
import Testing

/// Method: one edit of a workflow with answers and blocks is compared in both directions.
@Suite struct WorkflowDiffTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: flow, key: id}]}
      flow:
        work: durable
        serial: {by: id, busy: wait}
        do:
          - {reply: started}
          - {call: bank, is: {declined: [{stop: unpaid}]}}
          - {wait: {approved: [{effect: refund}, {effect: note}], rejected: []}, from: outside}
          - {do: [{do: [{effect: invoice}, {effect: charge}], retry: 3, within: 1m}, {effect: parcel}]}
      bank: {do: [{choose: {bad: [{reply: declined}], broken: [{effect: alarm}, {fail: down}], good: []}}]}
    expect: {implies: [{if: refund, then: approved, always: true}], never: [alarm], once: []}
    """

  private func changes(_ old: String, _ new: String, isReversed: Bool = false) throws -> [String] {
    try #require(Self.design.contains(old))
    var graphs = try [Self.design, Self.design.replacing(old, with: new)].map {
      try #require(GraphReader.decode($0, file: "a.yaml").graph)
    }
    if isReversed { graphs.reverse() }
    return DesignDiff(from: graphs[0], to: graphs[1]).changes.filter { !$0.change.contains("violates") }
      .map { "\($0.weight) \($0.change)" }
  }

  @Test(arguments: [
    ("within: 1m", "within: 9s", "has an earlier deadline for `do-2`", "has a later deadline for `do-2`"),
    ("retry: 3", "retry: 1", "retries `do-2` less often", "retries `do-2` more often"),
    ("never: [alarm]", "never: []", "may occur now", "must never occur now"),
    (
      "busy: wait", "busy: refuse", "has `busy: refuse` instead of `busy: wait`",
      "has `busy: wait` instead of `busy: refuse`"
    ),
    (
      ", always: true", "", "no longer have to satisfy `if refund then approved always`",
      "must satisfy `if refund then approved always` now"
    ),
  ])
  func `a risky change is safe on the way back`(old: String, new: String, there: String, back: String) throws {
    #expect(try changes(old, new) == ["risky \(there)"])
    #expect(try changes(old, new, isReversed: true) == ["safe \(back)"])
  }

  @Test(arguments: [
    ("rejected: []", "rejected: [], edited: []", "risky also takes `edited` at `wait`", false),
    (", rejected: []", "", "risky no longer takes `rejected` at `wait`", true),
    (", from: outside", "", "risky no longer waits for a person at `wait`", false),
    ("refund}, {effect: note", "note}, {effect: refund", "risky performs `refund` after `note` now", true),
    ("invoice}, {effect: charge", "charge}, {effect: invoice", "risky performs `invoice` after `charge` now", false),
    ("effect: invoice", "effect: invoice, recorded: true", "safe records `invoice` in its block", true),
    ("retry: 3, ", "", "risky no longer retries `do-2` as a whole", true),
    ("retry: 3", "retry: 3, on_error: ignore", "risky handles a failure of `do-2` differently", false),
    ("{effect: parcel}", "{do: [{effect: parcel}], within: 1s}", "risky has a new block with `within`", true),
    (
      "], retry: 3, within: 1m}, {effect: parcel}", ", {effect: parcel}], retry: 3, within: 1m}",
      "risky performs `parcel` inside the block `do-2` now", true
    ),
    ("[{stop: unpaid}]", "[]", "risky no longer acts on `declined` from `bank`", true),
    ("is: {", "is: {ok: [{write: paid}], ", "safe acts on `ok` from `bank`", true),
    ("good: []", "good: [{reply: pending}]", "risky can reply `pending` now", false),
    ("declined", "denied", "breaking no longer replies `declined`", true),
    ("fail: down", "fail: down, retry: true", "risky fails only its attempt at `down`", false),
    ("busy: wait", "busy: replace", "risky has `busy: replace` instead of `busy: wait`", false),
  ])
  func `a change is rated, also for open runs`(old: String, new: String, change: String, breaksReplay: Bool) throws {
    let found = try changes(old, new)
    #expect(found.contains(change))
    #expect(found.contains { $0.hasPrefix("breaking changes its steps") } == breaksReplay, "\(found)")
  }

  @Test(arguments: [
    ("{effect: parcel}", "{do: [{effect: parcel}]}"), ("is: {", "is: {ok: [], "),
    (
      "approved: [{effect: refund}, {effect: note}], rejected: []",
      "rejected: [], approved: [{effect: refund}, {effect: note}]"
    ),
  ])
  func `another way to write the same is no change`(old: String, new: String) throws {
    #expect(try changes(old, new) + changes(old, new, isReversed: true) == [])
  }
}

import DesignDiff
import Testing

/// Method: two versions differ in which reply, error or answer leads to which steps.
@Suite struct AnswerDiffTests {
  private static let branching = "{call: bank, is: {declined: [{stop: unpaid}]}}"

  private func design(bot: String, bank: String = "{reply: good}") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: bot, key: id}]}
      bot: {do: [\(bot)]}
      bank: {do: [\(bank)]}
    """
  }

  private func risks(_ old: String, _ new: String) throws -> [String] {
    try ShopVersions.changes(old, new).filter { $0.weight == .risky }.map { "\($0.change): \($0.reason)" }
  }

  @Test(arguments: [
    ("a: [{reply: declined}], b: [{reply: good}], c: []", "replies `good` instead of `declined`"),
    ("a: [{reply: good}], b: [], c: [{reply: declined}]", "replies `declined` under a different condition"),
    ("a: [{reply: good}], b: [{reply: declined}], c: [{reply: declined}]", "has the new step `reply`"),
  ])
  func `a reply matters where a caller branches`(branches: String, change: String) throws {
    func found(under call: String) throws -> [String] {
      try risks(
        design(bot: call, bank: "{choose: {a: [{reply: good}], b: [{reply: declined}], c: []}}"),
        design(bot: call, bank: "{choose: {\(branches)}}"))
    }
    #expect(try found(under: Self.branching).contains { $0.hasPrefix(change) })
    #expect(try found(under: "{call: bank}").isEmpty)
  }

  @Test func `a path without a reply answers ok`() throws {
    let old = design(bot: Self.branching, bank: "{choose: {a: [{reply: good}], b: [{reply: declined}]}}")
    #expect(try risks(old, old.replacing("{reply: good}", with: "")).contains { $0.hasPrefix("can reply `ok` now") })
  }

  @Test(arguments: [("A", "B", true), ("B", "A", true), ("B", "C", false)])
  func `the name of an error matters where it is caught`(old: String, new: String, isRisk: Bool) throws {
    let versions = [old, new].map {
      design(
        bot: "{call: bank, on_error: {A: [{effect: letter}]}}", bank: "{choose: {a: [{fail: \($0)}], b: [{fail: A}]}}")
    }
    let risk = "fails with `\(new)` instead of `\(old)`: an `on_error` tells them apart"
    #expect(try risks(versions[0], versions[1]).filter { $0.hasPrefix("fails with") } == (isRisk ? [risk] : []))
  }

  @Test(arguments: [
    ("", false), (", else: [{effect: note}]", false), (", else: [{stop: late}]", true),
    (", else: [{choose: {a: [{stop: late}], b: []}}]", false),
    (", else: [{choose: {a: [{stop: late}], b: [{fail: lost}]}}]", true),
  ])
  func `a first timeout lets the later steps run, unless its else ends the handler`(rest: String, ends: Bool) throws {
    let old = design(bot: "{call: bank}, {wait: approved, from: outside}, {effect: refund}")
    let found = try risks(old, old.replacing("outside", with: "outside, timeout: 1d" + rest))
    let reason = ends ? "a slow answer now comes too late" : "the later steps also run without an answer"
    #expect(found.contains("has a timeout at `wait` now: \(reason)"))
  }

  @Test(arguments: [
    (
      "{wait: {approved: [], rejected: [{stop: nope}]}, from: outside}",
      "{wait: {approved: [{stop: nope}], rejected: []}, from: outside}",
      "stops with `nope` under a different condition: different runs reach that step"
    ),
    (
      "{wait: approved, from: outside}, {effect: refund}", "{effect: refund}, {wait: approved, from: outside}",
      "performs `refund` before `wait` now: `refund` no longer waits for the answer"
    ),
  ])
  func `a step that moves around an approval is described`(old: String, new: String, risk: String) throws {
    #expect(try risks(design(bot: "{call: bank}, " + old), design(bot: "{call: bank}, " + new)).contains(risk))
  }
}

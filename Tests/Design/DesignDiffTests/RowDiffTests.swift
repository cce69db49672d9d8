import DesignDiff
import Testing

/// Method: one key of rows, locks or deploys is written in another way, and the change is named and weighed.
@Suite struct RowDiffTests {
  private static let guardRead = "{read: paid, row: id, found: [{stop: done}]}"
  private static let base = """
    nodes:
      web: {kind: client, do: [{call: shop}, {call: flow}]}
      shop:
        serial: {by: id, lease: 2m}
        do: [\(guardRead), {write: paid, row: id, if: unchanged, else: []}, {effect: mail}, {effect: sms}]
      flow: {work: durable, pinned: true, do: [{effect: post, key: id}, {wait: 1h}]}
    expect: {once: [{sms: user}]}
    """

  private static let cases: [(String, String, DesignChange.Weight, String)] = [
    (", if: unchanged, else: []", "", .risky, "writes `paid-2` without a condition"),
    (", else: []", "", .risky, "fails when `paid-2` is refused"),
    ("else: []", "else: [{stop: late}]", .risky, "has the new step `stop`"),
    ("row: id", "row: user", .risky, "has a row for each user at `paid` instead of each id"),
    (", row: id, if: unchanged, else: []", "", .risky, "no longer has a row at `paid-2`"),
    ("found", "missing", .risky, "stops with `done` under a different condition"),
    (", found: [{stop: done}]", "", .risky, "no longer has the step `stop`"),
    (guardRead + ", ", "", .risky, "no longer has the step `read: paid`"),
    ("lease: 2m", "lease: 1m", .risky, "has a shorter lease on its lock"),
    ("lease: 2m", "lease: 3m", .safe, "has a longer lease on its lock"),
    ("lease: 2m", "lease: forever", .risky, "has a lock that never expires"),
    (", lease: 2m", "", .safe, "has a lock that a crash releases"),
    ("by: id, lease", "lease", .risky, "has `serial: true` instead of `serial: id`"),
    ("{effect: sms}", "{do: [{effect: sms}], await: false}", .risky, "starts a new background task"),
    ("pinned: true, ", "", .risky, "no longer pins runs to their code version"),
    ("{effect: post, key: id}, ", "", .safe, "changes its steps at `post`"),
    ("{sms: user}", "sms", .risky, "may happen twice for one `user` now"),
    ("{sms: user}", "{sms: user, mail: user}", .safe, "must happen exactly once now"),
  ]

  @Test(arguments: cases.indices) func `each key is a change`(_ row: Int) throws {
    let (part, other, weight, change) = Self.cases[row]
    let changes = try ShopVersions.changes(Self.base, Self.base.replacing(part, with: other))
    #expect(changes.contains { $0.weight == weight && $0.change == change }, "\(changes.map(\.change))")
  }

  @Test func `a guard that changes places with an effect is a risk both ways`() throws {
    let versions = ["\(Self.guardRead), {effect: mail}", "{effect: mail}, \(Self.guardRead)"].map {
      "nodes: {shop: {do: [\($0)]}}"
    }
    #expect(
      try ShopVersions.changes(versions[0], versions[1]).contains { $0.change == "performs `paid` after `mail` now" })
    #expect(
      try ShopVersions.changes(versions[1], versions[0]).contains { $0.change == "performs `mail` after `paid` now" })
  }
}

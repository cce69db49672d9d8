import DesignDiff
import Testing

/// Method: a modifier of one step or one part is another one, and the change is named, weighed, placed and reasoned;
/// the other way round it is no risk.
@Suite struct StepDiffTests {
  typealias Case = ShopVersions.Case

  static let risks = [
    // Keys: what is recognised, what keeps its order.
    Case(
      part: "effect: parcel, key: order_id", other: "effect: parcel", subject: "packer",
      change: "has no key at `parcel` instead of order_id", basis: nil),
    Case(
      part: "effect: parcel, key: order_id", other: "effect: parcel, key: basket_id", subject: "packer",
      change: "has the key basket_id at `parcel` instead of order_id", basis: "HW209", isSafeBack: false),
    Case(
      part: "write: order, key: order_id", other: "write: order", subject: "shop",
      change: "has no key at `order` instead of order_id", basis: "HW202"),
    Case(
      part: "call: bank, key: order_id", other: "call: bank", subject: "shop",
      change: "has no key at `bank` instead of order_id", basis: "HW202"),
    Case(
      part: "publish: orders, event", other: "publish: orders, key: order_id, event", subject: "shop",
      change: "has the key order_id at `orders` instead of customer_id", basis: "HW501", isSafeBack: false),
    Case(
      part: ", version: revision", other: "", subject: "shop",
      change: "has the version none at `order` instead of revision", basis: "HW501"),
    // Who asks again, and how long.
    Case(
      part: "call: shop, key: order_id, retry: 1", other: "call: shop, key: order_id", subject: "web",
      change: "no longer retries `shop`", basis: "M11"),
    Case(part: "retry: 3", other: "retry: 2", subject: "shop", change: "retries `bank` less often", basis: nil),
    Case(
      part: "timeout: 2s", other: "timeout: 1s", subject: "shop", change: "has a shorter timeout for `bank`",
      basis: "HW303"),
    // Channels and nodes.
    Case(
      part: "max_deliveries: 5", other: "max_deliveries: 2", subject: "jobs", change: "has a lower delivery limit",
      basis: nil),
    Case(
      part: "lease: 60s", other: "lease: 30s", subject: "jobs", change: "has a shorter lease",
      basis: "HW106"),
    Case(
      part: "schema: order.v1", other: "schema: order.v1, compat: none", subject: "orders",
      change: "has the compatibility rule `none` instead of `backward`", basis: "HW309"),
    Case(
      part: "retention: 7d, dlq: true, redrive: ops", other: "retention: 7d", subject: "orders",
      change: "no longer has a dead-letter queue", basis: "HW103"),
    Case(
      part: "{write: label, key: order_id}, {effect: parcel, key: order_id}",
      other: "{effect: parcel, key: order_id}, {write: label, key: order_id}", subject: "packer",
      change: "performs `label` after `parcel` now", basis: nil, isSafeBack: false),
    Case(
      part: "idempotency: true", other: "idempotency: true\n    dedup_window: 24h", subject: "bank",
      change: "has a shorter `dedup_window`", basis: "HW208"),
    Case(
      part: "serial: customer_id", other: "team: packers", subject: "packer",
      change: "has `serial: none` instead of `serial: customer_id`", basis: "HW501"),
    Case(
      part: "serial: customer_id", other: "concurrency: 4", subject: "packer",
      change: "handles several triggers at once", basis: "HW501", isSafeBack: false),
    Case(
      part: ", {effect: invoice, key: order_id}", other: "", subject: "invoice", change: "no longer happens",
      basis: nil),
  ]

  @Test(arguments: risks) func aRiskIsNamed(_ risk: Case) throws {
    let found = try ShopVersions.changes(risk.part, to: risk.other)
    let change = found.first { $0.subject == risk.subject && $0.change == risk.change }
    #expect(change?.weight == .risky && change?.basis == risk.basis, "\(found)")
    #expect(change?.reason.isEmpty == false)
    guard risk.isSafeBack else { return }
    let text = ShopVersions.base.replacing(risk.part, with: risk.other)
    let back = try ShopVersions.changes(text, ShopVersions.base)
    #expect(!back.isEmpty && back.allSatisfy { $0.weight == .safe }, "\(back)")
  }

  /// Method: the reader of `Bought` stays as it is, and the one who says it says something else.
  @Test func aRenamedEventBreaksWhoeverWaitsForIt() throws {
    let found = try ShopVersions.changes("event: Bought", to: "event: Sold")
    let change = try #require(found.first)
    #expect(change.weight == .breaking && change.subject == "mailer" && change.change == "never acts on `Bought`")
    #expect(change.reason == "`shop` publishes `Sold` to `orders` now" && !change.isInOld)
    // A reader that is renamed alone is as deaf.
    let deaf = try ShopVersions.changes("when: Bought", to: "when: Sold")
    #expect(deaf.first?.weight == .breaking && deaf.first?.change == "never acts on `Sold`", "\(deaf)")
    // Both at once only strand what is waiting.
    let both = try ShopVersions.changes(ShopVersions.base, ShopVersions.base.replacing("Bought", with: "Sold"))
    #expect(both.map(\.change) == ["acts on `Sold` instead of `Bought`"] && both[0].weight == .risky, "\(both)")
  }

  @Test func anEventThatNobodyGoesByMayHaveAnyName() throws {
    let old = ShopVersions.base.replacing("when: Bought, ", with: "")
    let found = try ShopVersions.changes(old, old.replacing("Bought", with: "Sold"))
    #expect(found.map(\.weight) == [.safe], "\(found)")
  }

  /// Method: an effect that others still have is gone at one place, where no journal would notice.
  @Test func anEffectIsMissedWhereItWas() throws {
    let old = ShopVersions.base.replacing("{effect: parcel, key", with: "{effect: email}, {effect: parcel, key")
    let gone = try ShopVersions.changes(old, ShopVersions.base)
    #expect(
      gone.contains {
        $0.subject == "packer" && $0.change == "no longer has the step `effect: email`" && $0.weight == .risky
      },
      "\(gone)")
    let added = try ShopVersions.changes(ShopVersions.base, old)
    #expect(
      added.contains {
        $0.subject == "packer" && $0.change == "has the new step `effect: email`" && $0.weight == .risky
      })
  }

  @Test func whoeverIsStartedByNobodyIsNamed() throws {
    let found = try ShopVersions.changes("\n      - {send: jobs}", to: "").filter { $0.weight == .breaking }
    #expect(
      found.map(\.change) == ["no longer has the step `send: jobs`"] && found[0].reason.contains("packer"), "\(found)")
  }

  @Test func anUndoThatIsGoneIsARisk() throws {
    let old = ShopVersions.base.replacing(
      "version: revision}", with: "version: revision, undo: {write: void, key: order_id}}")
    let found = try ShopVersions.changes(old, ShopVersions.base)
    #expect(found.contains { $0.change == "no longer undoes `order`" && $0.basis == "HW403" }, "\(found)")
  }

  @Test func aCancellationIsOneChange() throws {
    let guarded = ShopVersions.base.replacing("invoice, key: order_id", with: "invoice, key: order_id, cancels: label")
    let added = try ShopVersions.changes(ShopVersions.base, guarded)
    #expect(added.map(\.change) == ["refuses `label` after `invoice`"], "\(added)")
    let removed = try ShopVersions.changes(guarded, ShopVersions.base)
    #expect(removed.map(\.change) == ["no longer refuses `label` after `invoice`"], "\(removed)")
  }

  /// Method: the shop's call to the bank is made by somebody else, or by nobody.
  @Test func aCallIsMissedUnlessSomebodyElseMakesIt() throws {
    let call = "\n      - {call: bank, key: order_id, retry: 3, timeout: 2s}"
    let gone = try ShopVersions.changes(call, to: "").first { $0.change == "no longer has the step `call: bank`" }
    #expect(gone?.weight == .risky)
    let moved = ShopVersions.base.replacing(call, with: "").replacing(
      "do: [{write: label", with: "do: [{call: bank, key: order_id}, {write: label")
    let heir = try ShopVersions.changes(ShopVersions.base, moved).first {
      $0.change == "no longer has the step `call: bank`"
    }
    #expect(heir?.weight == .safe && heir?.reason == "`packer` calls it now")
  }
}

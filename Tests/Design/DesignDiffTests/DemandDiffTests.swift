import DesignDiff
import Testing

/// What is demanded of a design: a pull request that asks for less must not pass unseen.
///
/// Method: one demand is taken back, which is a risk; the other way round it is safe.
@Suite struct DemandDiffTests {
  typealias Case = ShopVersions.Case

  static let weakenings = [
    Case(
      part: "once: [charge, parcel, email]", other: "once: [charge, parcel]", subject: "email",
      change: "may happen twice now, or not at all"),
    Case(
      part: "eventually: [label]", other: "eventually: [order]", subject: "label",
      change: "is no longer required to happen",
      isSafeBack: false),
    Case(
      part: "  all_or_none: [[charge, parcel]]\n", other: "", subject: "charge, parcel",
      change: "may happen partially now", basis: "HW403"),
    Case(
      part: "exclusive: [[parcel, refusal]]", other: "exclusive: []", subject: "parcel, refusal",
      change: "may happen together now"),
    Case(
      part: "  ordered: [{orders: customer_id}]\n", other: "", subject: "orders",
      change: "no longer has to be in order for each `customer_id`", basis: "HW501"),
    Case(part: "  never: [ORPHAN]\n", other: "", subject: "ORPHAN", change: "may occur now"),
    Case(
      part: "never: [ORPHAN]", other: "never: [ORPHAN]\n  tolerate: [{anomaly: DUP, of: email, because: cheap}]",
      subject: "email", change: "is now allowed to show DUP"),
    Case(
      part: "never: [ORPHAN]", other: "never: [ORPHAN]\n  compensated_by: {charge: refusal}", subject: "charge",
      change: "counts as undone by `refusal` now", basis: "HW403"),
    Case(
      part: "availability: 90%, ", other: "", subject: "availability", change: "no longer has a budget", basis: "M5"),
    Case(
      part: "availability: 90%", other: "availability: 80%", subject: "availability", change: "has a looser budget",
      basis: "M5"),
    Case(
      part: "sync_depth: 4", other: "sync_depth: 5", subject: "sync_depth", change: "has a looser budget", basis: "M7"),
    Case(
      part: "until: 2027-01-31}]", other: "until: 2027-01-31}, {rule: HW303, because: later}]", subject: "everything",
      change: "is now exempt from HW303", basis: "HW303"),
    Case(
      part: "until: 2027-01-31", other: "until: 2028-01-31", subject: "shop",
      change: "is now exempt from HW201 until 2028-01-31", basis: "HW201"),
    Case(
      part: ", must_complete: true", other: "", subject: "the workflow", change: "no longer has to complete",
      basis: "HW101"),
    Case(
      part: "core: [shop, bank, packer]", other: "core: [shop, bank]", subject: "packer",
      change: "no longer belongs to the core"),
    Case(
      part: "  bank-is-slow: {faults: [{slow: bank, at: 0s, by: 9s, for: 1m}], outcome: [ORPHAN]}", other: "",
      subject: "bank-is-slow", change: "is no longer a scenario", isSafeBack: false),
    Case(part: "calm: {outcome: []}", other: "calm: {outcome: [DUP]}", subject: "calm", change: "may show DUP now"),
  ]

  @Test(arguments: weakenings) func aWeakerDemandIsARisk(_ weakening: Case) throws {
    let found = try ShopVersions.changes(weakening.part, to: weakening.other)
    let change = found.first { $0.subject == weakening.subject && $0.change == weakening.change }
    #expect(change?.weight == .risky && change?.basis == weakening.basis, "\(found)")
    #expect(change?.reason.contains("the check is weaker") == true)
    let text = ShopVersions.base.replacing(weakening.part, with: weakening.other)
    let back = try ShopVersions.changes(text, ShopVersions.base)
    #expect(!back.isEmpty)
    #expect(back.allSatisfy { $0.weight == .safe || !weakening.isSafeBack }, "\(back)")
  }

  /// Method: nothing is stored before the bank is called, which only a workflow that must complete minds. The mistake
  /// is still there when nobody minds.
  @Test func aMistakeThatNobodyLooksForIsNoMistakeLess() throws {
    let loose = ShopVersions.base.replacing(", must_complete: true", with: "")
    let found = try ShopVersions.changes(ShopVersions.base, loose)
    #expect(found.allSatisfy { $0.weight == .risky }, "\(found)")
    let hidden = "still violates HW101, hidden by weaker expectations"
    #expect(found.contains { $0.change == hidden && $0.basis == "HW101" })
    // Whoever asks for more learns of it, and has broken nothing.
    let back = try ShopVersions.changes(loose, ShopVersions.base)
    #expect(back.contains { $0.change == "violates HW101, revealed by stricter expectations" && $0.basis == "HW101" })
  }

  @Test func `a stated start that leaves other entry points out is a risk`() throws {
    let one = "nodes:\n  web: {kind: client, do: [{write: order}]}\n"
    let two = one + "  kiosk: {kind: client, do: [{write: sale}]}\n"
    let start = "workflow: {start: web}"
    let found = try ShopVersions.changes(two, two + start)
    #expect(found.map(\.weight) == [.risky] && found.first?.reason.contains("kiosk") == true)
    #expect(try ShopVersions.changes(two + start, two).map(\.weight) == [.safe])
    #expect(try ShopVersions.changes(one, one + start).isEmpty)
  }

  /// Method: an effect goes, and with it all that was demanded of it.
  @Test func whatIsGoneCannotBeDemanded() throws {
    let new = ShopVersions.base.replacing(", {effect: invoice, key: order_id}", with: "")
    let demanding = ShopVersions.base.replacing("email]", with: "email, invoice]")
    let found = try ShopVersions.changes(demanding, new)
    #expect(found.map(\.change) == ["no longer happens"], "\(found)")
  }
}

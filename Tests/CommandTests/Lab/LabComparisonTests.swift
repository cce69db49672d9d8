import Foundation
import LabTesting
import Testing

/// Method: the decision card, the split screen and the gallery's tables, on the real program and judged by its screen.
@Suite struct LabComparisonTests {
  private static let down = "\u{1B}OB"
  private static let shop = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{effect: email, key: id}, {call: audit, key: id}]}
      audit: {kind: external, idempotency: true}

    """

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("shop.yaml", Self.shop)
  }

  private func lab(_ columns: Int = 160, _ rows: Int = 48) throws -> PseudoTerminal {
    let lab = try PseudoTerminal(
      PseudoTerminal.labAtStart(["shop.yaml", "--fresh"]), in: folder.url, columns: columns, rows: rows)
    try lab.wait(for: "step ")
    try lab.settleWholly()
    return lab
  }

  @Test func aCellIsPlayedAndAColumnBecomesAPendingEdit() throws {
    let lab = try lab()
    try lab.press(";Y", until: "web -> shop: a call, a queue or an event?")
    lab.expect("1 call (now)", "web is told", "web is not told", "only to subscribe")
    try lab.press(Self.down + Self.down + "\r", until: "as a queue, shop refuses")
    lab.expect("1 parked; web is told ok")
    try lab.press("Y", until: "Enter play this cell")
    try lab.press("2", until: "last edit: web -> shop as a queue")
    #expect(try folder.text("shop.yaml") == Self.shop)
    try lab.press("Y", until: "web -> shop-requests -> shop")
    try lab.press("1", until: "2 queue (now)")
  }

  @Test func everyCellIsReachedOnTheSmallestScreen() throws {
    let lab = try lab(40, 10)
    try lab.press("Y1", until: "2 queue")
    try lab.press("l" + String(repeating: "j", count: 12), until: "1 topic, 1 DLQ")
    lab.expect("3 event", not: "All three pass")
    try lab.press(String(repeating: "k", count: 20), until: "All three pass")
  }

  @Test func anEdgeThatCannotBeChangedSaysWhy() throws {
    let lab = try lab()
    try lab.press("Y2", until: "is external")
    lab.expect("cannot be changed", not: "2 queue")
  }

  @Test func theSplitScreenOpensOnADifferenceAndNamesBothFiles() throws {
    try folder.write("retrying.yaml", Self.shop.replacing("{call: shop}", with: "{call: shop, retry: 3}"))
    let lab = try lab()
    try lab.press("=", until: "retrying.yaml")
    try lab.press("1", until: "retrying.yaml ─")
    lab.expect("shop.yaml ─", "web gets no answer", "web is told ok", not: "injects one in both")
  }

  @Test func theRunOfACellHasTheWaitThatTheCardStates() throws {
    let lab = try lab()
    try lab.press(";Y", until: "web waits")
    let wait = try #require(lab.screen.text.firstMatch(of: /web waits +(\d+ms)/)).1
    try lab.press("\r", until: "back to the card")
    lab.expect("web is told ok after \(wait)")
  }

  private func checkout(_ options: [String], until text: String) throws -> PseudoTerminal {
    for name in ["sync-chain.yaml", "choreographed-outbox.yaml"] {
      try folder.write(name, String(contentsOfFile: Repository.path("Graphs/checkout/\(name)"), encoding: .utf8))
    }
    let lab = try PseudoTerminal(
      ["lab", "sync-chain.yaml", "--fresh"] + options, in: folder.url, columns: 80, rows: 24)
    try lab.wait(for: text)
    try lab.settleWholly()
    try lab.press("=", until: "1  ./choreographed-outbox.yaml")
    try lab.press("1", until: "choreographed-outbox ─")
    return lab
  }

  @Test func aProblemGivesWayToTheOutageAndComesBack() throws {
    let lab = try checkout([], until: "Problems (")
    lab.expect("stock is down for 30s", "15 refused", "15 waiting", "orders", "■■■", "Space play", "= back")
    try lab.press("G", until: "✓ 30 done")
    try lab.press("=", until: "1. ")
  }

  @Test func aChosenScenarioIsKept() throws {
    let lab = try checkout(["--scenario", "payment-dies-after-charging"], until: "Why ")
    lab.expect("pay crashes", "charged happens twice", not: "requests come in")
  }

  @Test func designsWithOtherNodesAreNotCalledAlike() throws {
    try folder.write("lone.yaml", "nodes: {web: {kind: client, do: [{effect: click}]}}\n")
    let lab = try lab()
    try lab.press("=", until: "lone.yaml")
    try lab.press("1", until: "only one design has shop and audit")
  }

  @Test func theGalleryShowsTheTableOfAFolder() throws {
    try FileManager.default.removeItem(at: folder.url.appendingPathComponent("shop.yaml"))
    let gallery = try PseudoTerminal(["lab"], in: folder.url, columns: 160, rows: 48)
    try gallery.wait(for: "Examples")
    try gallery.press("jjj\r", until: "checkout  Calls, a queue, events or a workflow")
    try gallery.press("/checkout/sync", until: "KNOWN to fail")
    gallery.expect("you operate")
  }

  @Test func bothViewsGiveARequestTheSameTime() throws {
    let lab = try checkout(["--scenario", "payment-dies-after-charging"], until: "Why ")
    try lab.press("G", until: "is told ok after")
    let wait = try #require(lab.screen.text.matches(of: /is told ok after (\d+ms)/).last).1
    try lab.press("VVV", until: "was answered in \(wait)")
  }

  @Test func designsThatEndAlikeSaySoBeforeWhatOnlyOneHas() throws {
    try folder.write("wider.yaml", Self.shop.replacing("nodes:\n", with: "channels: {spare: {kind: queue}}\nnodes:\n"))
    let lab = try lab()
    try lab.press("=", until: "wider.yaml")
    try lab.press("1", until: "the two end alike in what was tried; only one design has spare")
  }
}

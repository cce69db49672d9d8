import DesignRules
import GraphFile
import Testing

/// Method: a voucher is read, and read again under its lock. Each variant takes away one thing that makes this safe.
@Suite struct SecondReadTests {
  private static let design = """
    database: postgresql
    rows:
      voucher: {by: voucher_id, states: [fresh, used, filed], initial: fresh}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop:
        concurrency: 4
        do:
          - {read: voucher, is: {used: [{stop: early}]}}
          - {compute: price}
          - tx: [{read: voucher, lock: true, is: {used: [{stop: late}]}}, {write: voucher, to: used}, {write: credit}]
            dedup: false
          - {compute: receipt}
    expect: {once: [credit]}
    """

  private func findings(_ text: String) throws -> [Finding] {
    RuleBook.judge(try #require(GraphReader.decode(text, file: "a.yaml").graph))
  }

  @Test func `a decision that is made again under the lock is safe`() throws {
    #expect(try findings(Self.design) == [])
    let waivers = "\nallow: [{rule: HW202, because: locked}, {rule: HW212, because: locked}]"
    #expect(try findings(Self.design + waivers) == [])
  }

  @Test(arguments: [
    ("lock: true, ", "", ["HW202", "HW212"]), (", is: {used: [{stop: late}]}", "", ["HW202", "HW212"]),
    ("used: [{stop: late}]", "filed: [{stop: late}]", ["HW202", "HW212"]),
    (", initial: fresh", "", ["HW202", "HW212"]), ("compute: price", "effect: gift", ["HW202", "HW212"]),
    ("to: used", "to: filed", ["HW202"]), ("compute: receipt", "write: voucher, from: [used], to: filed", ["HW202"]),
  ])
  func `a second read that protects less is reported`(old: String, new: String, codes: [String]) throws {
    let found = try findings(Self.design.replacing(old, with: new)).map(\.code)
    #expect(found.filter(["HW202", "HW212"].contains) == codes)
  }

  @Test(arguments: [
    ("", "", false), (", lock: true", "", true), ("initial: open", "initial: missing", true),
    ("order: {by: id", "order: {by: other", true), ("{compute: x}", "{write: order, to: missing}", true),
    ("{compute: x}", "{write: item, to: packed}", true),
  ])
  func `a lock on the parent row protects a child that every writer locks it for`(old: String, new: String, races: Bool)
    throws
  {
    let design = """
      rows:
        order: {by: id, states: [open], initial: open}
        item: {by: id, states: [fresh, packed], initial: fresh}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}, {compute: x}]}
        shop:
          concurrency: 4
          do:
            - tx: [{read: order, lock: true}, {read: item, is: {packed: [{stop: late}]}}, {write: item, to: packed}]
              dedup: false
      """
    let found = try findings(old.isEmpty ? design : design.replacing(old, with: new))
    #expect(found.contains { $0.code == "HW212" } == races)
  }

  private let checkout = RuleTwins(
    code: "HW212",
    design: """
      rows:
        cart: {by: cart_id, states: [open, paid, closed], initial: open}
        coupon: {by: cart_id, states: [free, used], initial: free}
      nodes:
        web: {kind: client, do: [{call: bank}, {call: shop}]}
        bank: {do: [{write: cart, from: [open], to: paid, else: []}]}
        shop:
          concurrency: 4
          do:
            - {read: cart, is: {closed: [{stop: early}], open: [{fail: not paid}]}}
            - {write: coupon, from: [free], to: used, else: []}
            - tx: [{read: cart, lock: true, is: {closed: [{stop: late}]}}, {write: order}, {write: cart, to: closed}]
              dedup: false
      """)

  @Test func `the second read need not test a state that cannot come back`() throws {
    try checkout.expectSound(formerlyWaived: "shop")
    try checkout.expectFinding(afterEach: [
      "from: [open], to: paid": "from: [paid], to: open", "initial: open": "initial: open, expires: 1h",
      "{write: coupon, from: [free], to: used, else: []}": "{write: coupon, to: used}", "lock: true, ": "",
    ])
  }

  @Test func `the finding names the state that the second read misses`() throws {
    let found = try findings(checkout.design.replacing("from: [open], to: paid", with: "from: [paid], to: open"))
    let start = "`shop` does not notice if `cart` becomes `open`"
    #expect(found.contains { $0.code == "HW212" && $0.message.hasPrefix(start) })
  }

  @Test func `a claim in a callee lets only one attempt read and write`() throws {
    let twins = RuleTwins(
      code: "HW212",
      design: """
        rows: {seen: {by: order_id, states: [new, taken], initial: new}}
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop: {concurrency: 4, do: [{call: store}, {read: total, row: order_id}, {write: total, row: order_id}]}
          store: {do: [{write: seen, from: [new], to: taken}]}
        """)
    try twins.expectSound(formerlyWaived: "shop")
    try twins.expectFinding(afterEach: ["by: order_id": "by: click_id", "to: taken": "to: taken, else: []"])
  }
}

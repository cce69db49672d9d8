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
}

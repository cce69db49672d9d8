import GraphNodes
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching
@testable import Tracing

/// A request can come when its row is old, without a fault and whatever `max_outage` says.
///
/// Method: variants of an order that expires are checked, and each reported run is repeated from its text.
@Suite struct LateRequestTests {
  private static let buyer = "buyer: {kind: client, do: [{call: web}]}"
  private static let shop = "shop: {do: [{write: order, from: [missing], to: pending, else: []}]}"
  private static let web = "web: {do: [{write: order, from: [pending], to: paid, else: []}]}"
  private static let carelessWeb = "web: {do: [{read: order, is: {pending: [{write: order, to: paid}]}}]}"
  private static let refundsOldOrder =
    "{write: order, from: [pending], older: 30m, to: expired, else: [{stop: fresh}]}, {effect: refund}"
  private static let guarded = ", from: [pending], else: []"

  private static func sweep(_ timer: String = "cron", age: String = "30m", guard condition: String = "") -> String {
    "expiry: {trigger: \(timer) 15m, do: [{scan: order, in: [pending], older: \(age), "
      + "do: [{write: order, to: expired\(condition)}]}]}"
  }

  /// The codes that runs without a fault show.
  private static func races(_ nodes: String..., row: String = ", initial: pending", expect: String = "") throws
    -> Set<AnomalyCode>
  {
    let text = """
      max_outage: 1m
      \(expect)
      rows: {order: {by: order_id, states: [pending, paid, expired]\(row)}}
      nodes: {\(nodes.joined(separator: ", "))}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    let options = RunOptions(logs: .ideal)
    let search = try #require(Lab.check(loaded, CheckOptions(run: options)).search)
    #expect(search.isComplete)
    let races = search.violations.filter { $0.faults.allSatisfy(\.isHold) }
    for race in races {
      let again = Lab.run(loaded, try #require(Lab.plan(of: race, in: loaded)), options)
      #expect(again.scenarios.first?.outcome.contains(race.code) == true, "\(race.faults.texts) shows it again")
    }
    return Set(races.map(\.code))
  }

  @Test(arguments: [("every", "30m"), ("cron", "14d")])
  func `a payment comes between a scan and its write`(timer: String, age: String) throws {
    #expect(try Self.races(Self.buyer, Self.web, Self.sweep(timer, age: age)) == [.stale])
    #expect(try Self.races(Self.buyer, Self.web, Self.sweep(timer, age: age, guard: Self.guarded)) == [])
  }

  @Test func `a request is late for the row of another entry point`() throws {
    #expect(try Self.races(Self.shop, Self.web, Self.sweep(), row: "") == [.stale])
  }

  @Test func `two late requests race if a write tests the age`() throws {
    let admin = "admin: {kind: client, do: [{call: cancel}]}"
    let cancel = "cancel: {do: [{write: order, older: 30m, to: expired\(Self.guarded)}]}"
    #expect(try Self.races(Self.buyer, Self.carelessWeb, admin, cancel) == [.stale])
  }

  @Test func `a request comes when its row is old, and has not yet expired`() throws {
    let buyer = "buyer: {kind: client, do: [{call: shop}, {call: web}]}"
    let web = "web: {do: [\(Self.refundsOldOrder)]}"
    let never = "expect: {never: [refund]}"
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 1h", expect: never) == [.state])
    let later = web.replacing("30m", with: "3d")
    #expect(try Self.races(buyer, Self.shop, later, row: ", expires: 30d", expect: never) == [.state])
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 20m", expect: never) == [])
  }

  @Test(arguments: [("{wait: 20m}, ", ""), ("", "{wait: 20m}, "), ("{wait: 10m}, ", "{wait: 15m}, ")])
  func `the time that a request takes anyway counts towards the age of its row`(inClient: String, inService: String)
    throws
  {
    let buyer = "buyer: {kind: client, do: [{call: shop}, \(inClient){call: web, timeout: none}]}"
    let web = "web: {concurrency: 2, do: [\(inService)\(Self.refundsOldOrder)]}"
    let never = "expect: {never: [refund]}"
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 1h", expect: never) == [.state])
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 29m", expect: never) == [])
  }

  @Test func `a row expires while the request waits between two reads`() throws {
    let buyer = "buyer: {kind: client, do: [{call: shop}, {call: web, timeout: none}]}"
    let reads = "{read: order, missing: [{stop: gone}]}, {wait: 10m}, {read: order, missing: [{effect: refund}]}"
    let web = "web: {concurrency: 2, do: [\(reads)]}"
    #expect(
      try Self.races(buyer, Self.shop, web, row: ", expires: 1h", expect: "expect: {never: [refund]}") == [.state])
  }

  @Test func `a request comes between the expiries of two rows with one lifetime`() throws {
    let text = """
      max_outage: 1m
      rows:
        order: {by: order_id, states: [open], expires: 1h}
        quote: {by: order_id, states: [open], expires: 1h}
      nodes:
        buyer: {kind: client, do: [{call: shop, timeout: none}, {call: web}]}
        shop: {concurrency: 2, do: [{write: order, to: open}, {wait: 10m}, {write: quote, to: open}]}
        web: {do: [{read: quote, missing: [{stop: gone}]}, {read: order, missing: [{effect: alarm}]}]}
      expect: {never: [alarm]}
      """
    let report = Lab.check(Lab.load(Array(text.utf8), file: "design.yaml"), CheckOptions(run: RunOptions(logs: .ideal)))
    let races = try #require(report.search).violations.filter { $0.faults.allSatisfy(\.isHold) }
    #expect(races.map(\.code) == [.state])
  }

  @Test(arguments: ["1h", "30d"])
  func `a request without a client comes when the row of an earlier one has expired`(lifetime: String) throws {
    let shop = "shop: {do: [{write: order, from: [missing], to: pending, else: [{stop: known}]}, {effect: ship}]}"
    #expect(try Self.races(shop, row: ", expires: \(lifetime)") == [.dup])
    #expect(try Self.races(shop, row: "") == [])
  }

  @Test func `a caller times out while its call is late`() throws {
    let text = """
      nodes: {buyer: {kind: client, do: [{call: shop, timeout: 1s}]}, shop: {do: [{effect: ship, key: id}]}}
      scenarios: {late: {faults: [{hold: shop, for: 10s}]}}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let report = Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal)))
    #expect(report.scenarios.first { $0.name == "late" }?.outcome == [.orphan])
  }

  @Test func `a row expires between two calls of a client`() throws {
    let buyer = "buyer: {kind: client, do: [{call: shop}, {call: web}]}"
    let web = "web: {do: [{read: order, missing: [{effect: refund}, {effect: refund}]}]}"
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 30m").contains(.dup))
  }
}

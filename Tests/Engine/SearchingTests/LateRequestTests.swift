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
    let old = "{write: order, from: [pending], older: 30m, to: expired, else: [{stop: fresh}]}"
    let web = "web: {do: [\(old), {effect: refund}]}"
    let never = "expect: {never: [refund]}"
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 1h", expect: never) == [.state])
    let later = web.replacing("30m", with: "3d")
    #expect(try Self.races(buyer, Self.shop, later, row: ", expires: 30d", expect: never) == [.state])
    #expect(try Self.races(buyer, Self.shop, web, row: ", expires: 20m", expect: never) == [])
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

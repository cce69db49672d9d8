import EngineTesting
import Foundation
import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching
@testable import Tracing

/// `check` finds a race without a scenario, whatever the latencies are.
///
/// Method: designs without scenarios are checked, and each run that the check reports is repeated from its text.
@Suite struct RaceTests {
  private static func violations(_ text: String) throws -> [ViolationReport] {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    let options = RunOptions(logs: .ideal)
    let search = try #require(Lab.check(loaded, CheckOptions(run: options)).search)
    #expect(search.isComplete)
    for violation in search.violations where !violation.isCleanFailure {
      let again = Lab.run(loaded, try #require(Lab.plan(of: violation, in: loaded)), options)
      #expect(
        again.scenarios.first?.outcome.contains(violation.code) == true, "\(violation.faults.texts) shows it again")
    }
    return search.violations
  }

  private static func fixture(_ number: Int) throws -> String {
    let folder = Repository.path("Tests/Fixtures/rows")
    let name = try #require(
      FileManager.default.contentsOfDirectory(atPath: folder).first { $0.hasPrefix("\(number)-") })
    let text = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
    return text.components(separatedBy: "scenarios:")[0]
  }

  /// The codes that runs without a fault show.
  private static func races(_ text: String) throws -> Set<AnomalyCode> {
    Set(try violations(text).filter { $0.faults.allSatisfy(\.isHold) }.map(\.code))
  }

  @Test(
    arguments: Sweep.table([
      (52, [.dup, .stale]), (54, [.dup, .stale]), (56, [.stale]), (58, [.stale]), (60, [AnomalyCode.diverge]),
    ]))
  func `a reported race needs neither its scenario nor a fault`(number: Int, codes: [AnomalyCode]) throws {
    #expect(try Self.races(Self.fixture(number)) == Set(codes))
  }

  @Test(arguments: [(62, AnomalyCode.partial), (64, .stuck)])
  func `a reported crash needs no scenario`(number: Int, code: AnomalyCode) throws {
    #expect(try Self.violations(Self.fixture(number)).contains { $0.code == code })
  }

  @Test(arguments: Sweep.sample([57, 53, 55, 59, 61, 63, 65, 67]))
  func `a fixed design has no race, also under a fault`(number: Int) throws {
    let found = try Self.violations(Self.fixture(number))
    #expect(found.filter { $0.faults.allSatisfy(\.isHold) || $0.code == .stale }.map(\.faults.texts) == [])
  }

  private static func counter(_ keys: String, write: String = "", before: String = "") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: api}]}
      api: {\(keys), do: [\(before){read: stock, row: product_id}, {write: stock, row: product_id\(write)}]}
    expect: {}
    """
  }

  @Test func `a race is found although the latencies keep the requests apart`() throws {
    let found = try Self.violations(Self.counter("concurrency: 2"))
    #expect(found.map(\.faults.texts) == [["{hold: api, before: stock-2, until: stock}"]])
  }

  @Test(arguments: ["concurrency: 1", "concurrency: 9, serial: product_id", "instances: 3, serial: product_id"])
  func `one request at a time has no race`(keys: String) throws {
    #expect(try Self.violations(Self.counter(keys)).isEmpty)
  }

  @Test func `a lock by another field does not protect the row`() throws {
    let found = try Self.violations(Self.counter("concurrency: 9, serial: order_id"))
    #expect(found.map(\.code) == [.stale] && found[0].same == ["product_id"])
  }

  @Test(arguments: ["instances: 2", "concurrency: 2"])
  func `a lease lets two in only under a fault, and a condition stops that`(room: String) throws {
    let keys = "\(room), serial: {by: product_id, lease: 1m}"
    #expect(try Self.races(Self.counter(keys)).isEmpty)
    #expect(try Self.violations(Self.counter(keys)).map(\.code) == [.stale])
    #expect(try Self.violations(Self.counter(keys, write: ", if: unchanged")).isEmpty)
  }

  @Test func `a timer meets a request an hour before it, whose timeout does not fire`() throws {
    let steps = "[{read: balance, row: account_id}, {write: balance, row: account_id}]"
    let design = """
      nodes:
        web: {kind: client, do: [{call: bank.deposit, timeout: 100ms}]}
        bank: {concurrency: 9, serial: request_id, handlers: {deposit: \(steps), every 1h: \(steps)}}
      expect: {}
      """
    #expect(try Self.races(design) == [.stale])
  }

  @Test func `a job that runs before its data is committed skips what must happen`() throws {
    func design(_ place: String) -> String {
      """
      nodes:
        web: {kind: client, do: [{call: shop.place, retry: forever}]}
        shop:
          concurrency: 9
          handlers:
            place: \(place)
            jobs: [{read: user, row: user_id, missing: [{stop: not found}]}, {effect: welcome, key: user_id}]
      expect: {eventually: [welcome]}
      """
    }
    let early = try Self.violations(design("[{send: jobs, delay: 5s}, {write: user, row: user_id}]"))
    #expect(early.contains { $0.account?.reason == .skipped && $0.faults.allSatisfy(\.isHold) })
    #expect(try Self.races(design("[{tx: [{send: jobs}, {write: user, row: user_id}]}]")).isEmpty)
  }

  @Test func `two triggers meet in different branches`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{choose: {one: [{call: api.pay}], other: [{call: api.cancel}]}}]}
        api:
          concurrency: 2
          handlers:
            pay: [{read: cancelled, row: id, found: [{stop: cancelled}]}, {write: paid, row: id}]
            cancel: [{read: paid, row: id, found: [{stop: paid}]}, {write: cancelled, row: id}]
      expect: {exclusive: [[paid, cancelled]]}
      """
    #expect(try Self.races(design) == [.diverge])
  }

  @Test func `both triggers are held where either one's write would hide the race`() throws {
    let path = Repository.path("Graphs/payment-or-expiry/each-checks-the-other.yaml")
    let graph = try graph(String(contentsOfFile: path, encoding: .utf8)).graph
    var search = FaultSearch(Deployment(graph, logs: .ideal), SearchOptions(seed: 1, faults: 0))
    search.run()
    #expect(search.findings.map(\.anomaly?.code) == [.diverge])
    #expect(search.findings.first?.faults.count == 2)
  }

  @Test func `a second trigger does not hide what a single one loses`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: api, retry: forever}]}
        api: {do: [{call: mailer, await: false}]}
        mailer: {do: [{read: sent, row: id, found: [{stop: sent}]}, {effect: mail, key: id}, {write: sent, row: id}]}
      expect: {eventually: [mail]}
      """
    let lost = try #require(try Self.violations(design).first { $0.code == .lost })
    #expect(lost.faults.texts == ["{drop: api -> mailer}"] && lost.same == [])
  }

  @Test func `a guarded write counts once for its row, also in two branches`() throws {
    let design = """
      nodes:
        psp: {kind: client, do: [{parallel: [[{call: shop}], [{call: shop}]]}]}
        shop:
          concurrency: 2
          do: [{read: paid, row: id, found: [{stop: seen}]}, {write: paid, row: id}, {write: note}]
      expect: {once: [note]}
      """
    #expect(try Self.races(design) == [.dup, .stale])
  }

  @Test(arguments: [("{write: finished, key: id}", true), ("{compute: log}", false)])
  func `a sweep completes work that was interrupted, however late`(repair: String, isSound: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: host.run}]}
        sweeper: {trigger: every 1m, do: [{call: host.sweep, retry: forever}]}
        host:
          handlers:
            run: [{write: started, row: id, key: id}, {write: finished, key: id}]
            sweep: [{read: started, row: id, found: [\(repair)]}]
      expect: {all_or_none: [[started, finished]], tolerate: [{anomaly: STUCK, because: poison}]}
      """
    let found = try Self.violations(design).filter { !$0.faults.texts.contains { $0.hasPrefix("{poison") } }
    #expect(found.map(\.code) == (isSound ? [] : [.partial]), "\(found.map(\.faults.texts))")
  }

  @Test func `a conditional write does not guard an effect before it`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: api}]}
        api:
          concurrency: 2
          do:
            - {read: paid, row: order_id, found: [{stop: done}]}
            - {effect: charge, key: request_id}
            - {write: paid, row: order_id, if: unchanged, else: [{stop: late}]}
      expect: {once: [charge]}
      """
    #expect(try Self.races(design) == [.dup])
  }
}

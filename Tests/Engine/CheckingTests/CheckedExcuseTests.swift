import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: a design is checked, beside a twin that differs in the one thing which makes its excuse true or false.
@Suite struct CheckedExcuseTests {
  private static func check(_ text: String, seed: UInt64 = 1, rules: RuleOptions? = nil) throws -> GraphReport {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    return Lab.check(loaded, CheckOptions(run: RunOptions(seed: seed, logs: .ideal), rules: rules))
  }

  private static func broken(_ text: String, seed: UInt64 = 1) throws -> [String] {
    try check(text, seed: seed).expectations.filter(\.isBroken).map(\.name)
  }

  private static func reservation(_ steps: String, beside node: String = "", expect: String) -> String {
    """
    max_outage: 10m
    rows: {seat: {by: id, states: [held, sold, freed]}}
    nodes:
      web: {kind: client, do: [{call: desk, key: id, timeout: 1m, retry: 3}]}
      desk: {work: durable, do: [{write: seat, from: [missing], to: held, else: []}, \(steps)]}
      bank: {do: [{effect: charge, key: id}]}
      \(node)
    expect: {once: [], all_or_none: [], ends: {seat: [sold, freed]}\(expect)}
    """
  }

  private static let sale = "{call: bank, retry: 1}, {write: seat, from: [held], to: sold, else: []}"
  private static let release = "{scan: seat, in: [held], do: [{write: seat, from: [held], to: freed, else: []}]}"

  @Test(arguments: [
    ("", ["ends seat"]), ("sweep: {handlers: {on boot: [\(release)]}}", ["ends seat"]),
    ("sweep: {trigger: every 1h, do: [\(release)]}", []),
  ])
  func `an error to the caller frees no row, and nor does a restart that never comes`(node: String, broken: [String])
    throws
  {
    #expect(try Self.broken(Self.reservation(Self.sale, beside: node, expect: "")) == broken)
  }

  @Test(arguments: [("freed", []), ("sold", ["eventually charge"])])
  func `a state of failure excuses a missing effect, and one of success does not`(state: String, broken: [String])
    throws
  {
    let giveUp = "[{write: seat, from: [held], to: \(state), else: []}, {stop: declined}]"
    let steps = Self.sale.replacing("retry: 1", with: "retry: 5, on_error: \(giveUp)")
    let design = Self.reservation("{reply: ok}, " + steps, expect: ", eventually: [charge]")
    #expect(try Self.broken(design) == broken)
  }

  private static func consumer(_ steps: String, settings: String = "", beside node: String = "", expect: String)
    -> String
  {
    """
    channels: {jobs: {kind: queue, max_hold: forever, retention: forever, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, \(settings) do: [\(steps)]}
      \(node)
    expect: {\(expect)}
    """
  }

  private static let mailer = "mailer: {do: [{effect: mail, key: id}]}"

  @Test(arguments: [("once: [mail]", ["once mail"]), ("at_most_once: [mail]", []), ("never: [DUP]", [])])
  func `an ignored error excuses only an effect that the file does not list`(expect: String, broken: [String]) throws {
    #expect(
      try Self.broken(Self.consumer("{call: mailer, on_error: ignore}", beside: Self.mailer, expect: expect)) == broken)
  }

  @Test(arguments: ["", ", once: []"])
  func `an optional effect may be missing, but not repeat`(once: String) throws {
    #expect(
      try Self.broken(Self.consumer("{effect: mail}", expect: "at_most_once: [mail]" + once)) == ["at_most_once mail"])
  }

  @Test(arguments: [("bill", ["once bill"]), ("{bill: user}", [])], [false, true])
  func `what once says about one effect excuses no other`(_ bill: (entry: String, broken: [String]), isCalled: Bool)
    throws
  {
    let effects = "{effect: bill\(isCalled ? "" : ", key: user")}, {effect: hello, key: user}"
    let design = Self.consumer(
      isCalled ? "{call: books, key: user}" : effects, settings: "serial: user,",
      beside: isCalled ? "books: {work: idempotent, do: [\(effects)]}" : "",
      expect: "once: [\(bill.entry), {hello: user}], all_or_none: []")
    #expect(try Self.broken(design) == bill.broken)
  }

  @Test(arguments: [("{refused: forever, timeout: forever, failed: 1}", []), ("forever", ["once mail"])])
  func `a retry with a limit for failures is not endless`(retry: String, broken: [String]) throws {
    let design = Self.consumer("{call: mailer, retry: \(retry)}", beside: Self.mailer, expect: "once: [mail]")
    #expect(try Self.broken(design) == broken)
    #expect(try !Self.check(design, rules: RuleOptions()).findings.contains { $0.code == "HW305" })
  }

  @Test func `a final state that has nothing to do with an effect does not excuse it`() throws {
    let close = "{scan: job, in: [open], do: [{write: job, from: [open], to: closed, else: []}]}"
    let design = Self.consumer(
      "{call: mailer, retry: 5, on_error: ignore}",
      beside: "\(Self.mailer)\n  archive: {trigger: every 1h, do: [\(close)]}",
      expect: "once: [], eventually: [mail], ends: {job: [closed]}")
    let rows = "rows: {job: {by: id, states: [open, closed], initial: open}}\n"
    #expect(try Self.broken(rows + design) == ["eventually mail"])
  }

  @Test(arguments: [("alarm", ["once mail by id"]), ("job", [])])
  func `a consumer of dead letters takes over only by a row of the parked work`(row: String, broken: [String]) throws {
    let design = Self.consumer(
      "{write: job, from: [missing], to: begun}, {effect: mail, key: id}",
      beside: "pager: {trigger: jobs.dlq, do: [{write: \(row), to: failed}, {effect: page, key: id}]}",
      expect: "once: [mail], all_or_none: []")
    let rows = "rows: {job: {by: id, states: [begun, failed]}, alarm: {by: id, states: [failed]}}\n"
    #expect(try Self.broken(rows + design) == broken)
  }

  @Test(arguments: [("LOST", ["once mail by id"]), ("STUCK", [])])
  func `work that is parked again is tolerated by the code that the report shows`(code: String, broken: [String]) throws
  {
    let design = Self.consumer(
      "{write: job, from: [missing], to: begun}, {effect: mail, key: id}",
      expect: "once: [mail], tolerate: [{anomaly: \(code), of: jobs, because: rare}]")
    #expect(try Self.broken("rows: {job: {by: id, states: [begun]}}\n" + design) == broken)
  }

  @Test(arguments: [("true", []), ("false", ["exclusive yes, no"])])
  func `a recorded decision outlives its work`(isRecorded: String, broken: [String]) throws {
    let choose = "{choose: {a: [{effect: yes, key: id}], b: [{effect: no, key: id}]}, recorded: \(isRecorded)}"
    #expect(try Self.broken(Self.consumer(choose, expect: "exclusive: [[yes, no]]")) == broken)
  }

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func `a choose that only a fault reaches gets all its branches`(seed: UInt64) throws {
    let refund = "[{effect: refund, key: id}, {stop: refunded}]"
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, key: id, retry: 3}]}
        shop:
          work: durable
          do:
            - {reply: ok}
            - {effect: charge, key: id}
            - {call: stock, retry: 1, on_error: [{choose: {a: \(refund), b: \(refund), c: [{stop: forgotten}]}}]}
            - {effect: parcel, key: id}
        stock: {do: [{compute: count}]}
      expect: {all_or_none: [[charge, parcel]], compensated_by: {charge: refund}}
      """
    #expect(try Self.broken(design, seed: seed).contains("all_or_none charge, parcel"))
  }

  @Test func `a step that gets a terminal error is undone too`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: trip, key: id, timeout: 1m}]}
        trip: {work: durable, do: [{call: hotel.book, undo: {call: hotel.cancel}}]}
        hotel:
          handlers:
            book: [{effect: room, key: id}, {fail: overbooked}]
            cancel: [{effect: release, key: id, cancels: room}]
      expect: {once: []}
      """
    #expect(try !Self.broken(design).contains("all_or_none trip"))
  }

  @Test(arguments: [("[held]", []), ("[held, freed]", ["implies if ticket not resale"])])
  func `an implication on effects is judged for each value of their row`(from: String, broken: [String]) throws {
    let design = """
      max_outage: 1m
      rows: {seat: {by: id, states: [held, sold, freed], initial: held}}
      nodes:
        buyer: {kind: client, do: [{call: desk.pay}]}
        clerk: {kind: client, do: [{call: desk.free}]}
        desk:
          handlers:
            pay: [{tx: [{write: seat, from: \(from), to: sold, else: [{stop: late}]}, {write: ticket}]}]
            free: [{tx: [{write: seat, from: [held], to: freed, else: [{stop: sold}]}, {write: resale}]}]
      expect: {implies: [{if: ticket, not: resale}]}
      """
    #expect(try Self.broken(design) == broken)
  }

  @Test(arguments: [("[]", ["once mail"]), ("[LOST]", [])])
  func `a scenario that shows more than it declares breaks what the search does not`(outcome: String, broken: [String])
    throws
  {
    let scenario = "scenarios: {twice: {load: {count: 2, same: [id]}, outcome: \(outcome)}}\n"
    let design = Self.consumer("{effect: mail, key: id}", expect: "once: [mail], eventually: []")
    #expect(try Self.broken(scenario + design) == broken)
  }

  // MARK: What was not tested

  @Test(arguments: [(1, nil), (2, "--load 3 --same id"), (5, "--load 6 --same id")])
  func `a range that the triggers cannot leave is not tested`(stock: Int, options: String?) throws {
    let design = """
      rows: {stock: {by: id, range: [0, 9], initial: \(stock)}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{read: stock, is: {0: [{stop: none}]}}, {write: stock, add: -1}]}
      """
    let range = try #require(try Self.check(design).expectations.first { $0.name == "range stock" })
    #expect(range.holds == (options == nil) && !range.isBroken)
    if let options { #expect(range.notJudged?.contains(options) == true) }
  }

  @Test func `steps that only a fault leads to are named`() throws {
    let design = Self.consumer(
      "{call: mailer, on_error: [{effect: alert, key: id}, {stop: failed}]}", beside: Self.mailer,
      expect: "once: [mail]")
    #expect(try Self.check(design).coverage?.afterFault == ["worker/alert"])
  }
}

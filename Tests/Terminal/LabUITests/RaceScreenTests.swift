import Explaining
import LabEngine
import LabUI
import ProgressGraph
import Reporting
import Results
import Screen
import SessionText
import Stepping
import Testing

/// Method: real sessions of small designs with rows, locks and deploys, and what the panes and menus show of them.
@Suite struct RaceScreenTests {
  private func session(_ api: String, rows: String = "", faults: [String] = []) throws -> LabSession {
    let design = """
      \(rows)
      nodes:
        user: {kind: client, concurrency: 2, do: [{call: api, timeout: 1m}]}
        api: {concurrency: 5, \(api)}
      """
    return try session(of: design, faults: faults)
  }

  private func session(of design: String, faults: [String] = []) throws -> LabSession {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    let request = Lab.plan(loaded, scenario: nil, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return LabSession(try #require(loaded.graph), try #require(plan), RunOptions(seed: 1, logs: .ideal))
  }

  private func state(of session: LabSession, width: Int = 80, height: Int = 24) -> AppState {
    AppState(
      graph: session.graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment,
      glyphs: .unicode, width: width, height: height)
  }

  /// The inspector of `api` at the first event with this verb, or some steps later.
  private func facts(at verb: TraceEvent.Verb, plus later: Int = 0, in session: inout LabSession) throws
    -> [Fact.Key: String]
  {
    session.go(to: try #require(session.history.events.first { $0.verb == verb }).step + later)
    let facts = session.moment[.node(try #require(session.graph.node(named: "api")))].facts
    return Dictionary(uniqueKeysWithValues: facts.compactMap { fact in fact.key.map { ($0, fact.reading) } })
  }

  @Test func `a counter shows its initial value before its first use`() throws {
    var session = try session(
      "do: [{write: seats, add: -1}]", rows: "rows: {seats: {by: id, range: [0, 5], initial: 4}}")
    session.go(to: 0)
    #expect(session.moment.rows.map(\.text) == ["[4] of 0 to 5"])
  }

  @Test(arguments: [(80, "job: open [running] done"), (60, "job: [running]")])
  func `the map marks the state of a declared row`(width: Int, picture: String) throws {
    var session = try session(
      "do: [{write: job, from: [open], to: running, else: [{stop: taken}]}, {write: job, to: done}]",
      rows:
        "rows: {job: {by: id, states: [open, running, done, cancelled_by_the_user_or_by_an_operator], initial: open}}")
    session.go(to: try #require(session.history.events.first { $0.verb == .movedRow }).step)
    #expect(state(of: session, width: width).frame().lines().contains { $0.contains(picture) })
    let facts = session.moment[.node(try #require(session.graph.node(named: "api")))].facts
    #expect(facts.first { $0.label == "job" }?.reading == "open [running] done cancelled_by_the_user_or_by_an_operator")
  }

  private static let lostUpdate = "do: [{read: stock, row: sku}, {compute: x, takes: 2s}, {write: stock, row: sku}]"

  @Test(arguments: [(160, 48), (80, 24), (40, 10)])
  func `the explanation opens on the stale write`(width: Int, height: Int) throws {
    var session = try session(Self.lostUpdate, faults: ["{hold: api, before: stock-2, until: stock-2}"])
    session.go(to: try #require(session.firstViolation))
    let explanation = session.explain(.property("fresh_write stock"))
    #expect(explanation.race?.attempts.map(\.trigger) == ["user-1", "user-2"])
    #expect(explanation.evidence?.chain.links.allSatisfy { $0.role == .event } == true)
    let stale = session.moment.step
    session.go(to: 0)
    var state = state(of: session, width: width, height: height)
    _ = update(&state, .explained(explanation))
    // The attempts stand side by side below the causal lines.
    var scrolled = state
    let screens = (0..<12).map { _ in
      _ = update(&scrolled, .input(.key(.down)))
      return scrolled.text
    }
    #expect(screens.contains { $0.contains("! writes stock: stale") })
    guard case .go(let step)? = update(&state, .input(.key(.enter))).first else {
      Issue.record("Enter does not jump")
      return
    }
    #expect(step == stale)
  }

  @Test(arguments: ["serial: sku", "serial: {by: sku, lease: 1m}"])
  func `the inspector names the holder of a lock, who needs it, and the rows`(serial: String) throws {
    var session = try session("\(serial), \(Self.lostUpdate)")
    let early = try facts(at: .missedRow, in: &session)
    #expect(early[.locks] == "sku-1 by user-1" && early[.blocked] == "user-2 needs sku-1")
    #expect(early[.rows] == "stock for sku-1: missing")
    let late = try facts(at: .foundRow, plus: 1_000, in: &session)
    #expect(late[.locks] == nil && late[.blocked] == nil && late[.rows] == "stock for sku-1: 2 writes")
  }

  @Test(arguments: ["part_id", "{by: part_id, lease: 1m}"])
  func `each item has a lock of its own`(serial: String) throws {
    var session = try session(
      of: """
        nodes:
          user: {kind: client, do: [{each: 2, by: part_id, do: [{call: api, timeout: 1m}]}]}
          api:
            concurrency: 5
            serial: \(serial)
            do: [{read: stock, row: part_id}, {compute: plan, takes: 1s}, {write: stock, row: part_id}]
        """)
    let early = try facts(at: .missedRow, in: &session)
    #expect(early[.locks] == "part-1.1 by user-1; part-1.2 by user-1" && early[.blocked] == nil)
  }

  @Test func `the inspector shows a write that waits for a transaction`() throws {
    var session = try session(
      "do: [{read: stock, row: sku}, {tx: [{write: stock, row: sku, if: unchanged}, {compute: x, takes: 1s}]}]")
    let facts = try facts(at: .blockedOnRow, in: &session)
    #expect(facts[.locks] == "1 of open transactions" && facts[.blocked] == "user-2 needs the row stock")
  }

  @Test func `progress shows rows, the branch taken and its stop`() throws {
    var session = try session(
      """
      serial: sku, do: [{read: sold, row: sku, found: [{stop: sold out}]}, {write: sold, row: sku, if: unchanged}]
      """)
    session.go(to: session.history.tip)
    let names = session.moment.progress.outline.map(\.name).suffix(3)
    #expect(names == ["sold (read, row sku)", "found: sold out (stop)", "sold-2 (write, row sku, if unchanged)"])
  }

  @Test func `every deploy that the picker offers can be planned`() throws {
    var session = try session("work: durable, do: [{effect: mail, key: id}, {wait: 1s}]")
    var state = state(of: session)
    _ = update(&state, .input(.key(.character("F"))))
    _ = update(&state, .offers(.faults, session.offers(.faults)))
    let planned = ["1", "2", "3", "4"].compactMap { target -> String? in
      var state = state
      let commands = "F1\(target)3".unicodeScalars.flatMap { update(&state, .input(.key(.character($0)))) }
      return if case .plan(let text)? = commands.last { text } else { nil }
    }
    #expect(planned.count == 4 && planned.contains("{deploy: api, after: mail, grace: 30s, changes: mail}"))
    for text in planned {
      let isPlanned = session.intervene(.fault(try session.fault(written: text)))
      #expect(isPlanned)
    }
  }
}

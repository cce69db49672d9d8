import CouplingRuns
import LabEngine
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// Method: real runs of small designs, driven by keys, and what each view of the main pane shows of them.
@Suite struct NamedViewTests {
  private static let shop = """
    channels: {orders: {kind: topic, log: {protocol: raft}}}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {team: sales, do: [{call: pay}, {publish: orders}]}
      pay: {team: money, do: [{effect: charge}]}
      mailer: {team: growth, trigger: orders, do: [{effect: email, key: order_id}]}
    expect: {once: [charge]}
    scenarios:
      lost-reply: {load: 3, faults: [{drop: pay -> shop, nth: 2}]}
      election: {faults: [{crash: orders/log/1, at: 0s}]}
    """

  private static let storm = """
    nodes:
      app: {kind: client, do: [{call: search, timeout: 1s, retry: 3}]}
      search: {latency: 100ms, do: [{read: index}]}
    expect: {answers: [{of: app, at_least: 99%, within: 500ms, recovers: 2s}]}
    scenarios:
      pause: {load: 6/s for 20s, faults: [{pause: search, at: 4s, for: 4s}]}
    """

  private struct Bench {
    var session: LabSession
    var state: AppState

    init(_ design: String, _ scenario: String? = nil, width: Int = 160, height: Int = 48, glyphs: GlyphSet = .unicode)
      throws
    {
      let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
      let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))")
      session = LabSession(graph, try #require(Lab.plan(graph, scenario: scenario, faults: [])), RunOptions())
      state = AppState(
        graph: graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: glyphs,
        width: width, height: height)
    }

    mutating func send(_ event: AppEvent) {
      for case .go(let step) in update(&state, event) { go(to: step) }
      if let graph = state.unmeasuredGraph { send(.measured(CouplingStudy(measuring: graph, RunOptions()))) }
    }

    mutating func go(to step: Int) {
      session.go(to: step)
      _ = update(&state, .session(session.history, session.moment))
    }

    mutating func press(_ keys: String) {
      for key in keys.unicodeScalars { send(.input(.key(.character(key)))) }
    }

    mutating func select(_ name: String) throws { state.selection = .node(try #require(state.graph.node(named: name))) }

    func lines(with text: String) -> [String] { state.drawn().lines().filter { $0.contains(text) } }
  }

  @Test func couplingHasAHeadlineAndTeams() throws {
    var lab = try Bench(Self.shop)
    try lab.select("pay")
    lab.press("O")
    let text = lab.state.text
    #expect(text.contains("If pay is down for 10m: 2 fail, mailer misses work."))
    #expect(text.contains("✗ fails (team sales)") && text.contains("○ misses work (team growth)"))
    #expect(text.contains("│ ○ no work "))
  }

  @Test func safetyIsSaidInWords() throws {
    var lab = try Bench(Self.shop)
    lab.press("OO")
    let text = lab.state.text
    #expect(text.contains(/A retry repeats the effects of .*pay\./))
    #expect(text.contains("│ ✗ repeats ") && text.contains("│ ✓ safe "))
  }

  @Test func theWaterfallOpensOnTheRequestThatWentWrong() throws {
    var lab = try Bench(Self.shop, "lost-reply")
    lab.press("GVVV")
    #expect(lab.state.text.contains(/web-2 was answered in 1\.\ds; charge twice at pay\./))
    let row = try #require(lab.lines(with: "charge twice, ").first)
    #expect(row.contains(/pay .*◆.*charge twice, reply lost, 2 attempts/))
    #expect(lab.state.text.contains(/0s +\d+ms +\d+ms/) && lab.state.text.contains("request 2 of 3"))
    lab.press("h")
    #expect(lab.state.text.contains("web-1 was answered in ") && lab.lines(with: "◆").isEmpty)
    lab.press("j")
    #expect(lab.state.name(of: lab.state.selection) == "shop")
  }

  @Test func progressNamesEachNodeOnce() throws {
    var lab = try Bench(Self.shop)
    lab.go(to: try #require(lab.session.history.events.first { $0.verb == .did }).step - 1)
    lab.press("8z")
    #expect(lab.lines(with: "shop ").count == 1 && lab.lines(with: "pay ").count == 1)
    #expect(lab.lines(with: "waits for").isEmpty)
  }

  /// Method: the Load view and the enlarged Time pane, in the middle of a retry storm.
  @Test(arguments: ["VVVV", "3z"]) func chartsHaveAScaleAndFillTheirRows(keys: String) throws {
    var lab = try Bench(Self.storm, "pause")
    lab.go(to: try #require(lab.session.history.events.first { $0.time >= .start + .seconds(15) }).step)
    lab.press(keys)
    let (grid, text) = (lab.state.drawn(), lab.state.text)
    #expect(lab.lines(with: "█").count > 20 && lab.lines(with: "░").count > 8)
    #expect(text.contains("100%┤") && text.contains(/░ fault +0s +5s +10s/))
    let waiting = try #require(lab.state.moment.nodes[1].pressure?.waiting)
    #expect(waiting > 0 && text.contains(" \(waiting) "))
    let y = try #require(grid.lines().firstIndex { $0.contains("__") && $0.contains(" 0% ") })
    let sign = try #require((0..<grid.width).last { grid[$0, y].glyph == "%" })
    #expect(grid[sign, y].style.role == .bad)
  }

  @Test func theLoadViewStatesTheOutcomeOrHowToGetALoad() throws {
    var lab = try Bench(Self.storm, "pause")
    lab.press("VVVV")
    #expect(lab.state.text.contains("The pause ended at 8s. No request has been answered in time since."))
    lab = try Bench(Self.shop)
    #expect(!lab.state.offeredViews.contains(.load))
    _ = lab.state.perform(.loadView)
    #expect(lab.state.text.contains("--load") && lab.state.text.contains("in flight"))
  }

  /// Method: only the commands of the ticks are followed, with the time of the step that they ask for.
  @Test func aRunUnderLoadPlaysByTheClock() throws {
    var lab = try Bench(Self.storm, "pause")
    let history = lab.session.history
    let instants = history.branches[0].instants
    lab.press(" ")
    var (played, halfway) = (0, SimInstant.start)
    while let length = lab.state.frameMilliseconds, played < 30_000 {
      played += length
      for case .go(let step) in update(&lab.state, .tick) {
        var moment = lab.state.moment
        (moment.step, moment.time) = (step, instants[step])
        _ = update(&lab.state, .session(history, moment))
      }
      if played == 10_000 { halfway = lab.state.moment.time }
    }
    #expect((19_000...21_000).contains(played) && lab.state.moment.step == history.tip)
    let half = min(40_000_000, instants[history.tip].microseconds) / 2
    #expect(abs(halfway.microseconds - half) < 1_000_000)
  }

  @Test func theLeaderStandsOutAndFollowersShowTheirTimer() throws {
    var lab = try Bench(Self.shop)
    lab.press("G,VVVV")
    let text = lab.state.text
    let leader = try #require(text.firstMatch(of: /orders \(raft\): (S\d) is the leader \(term \d\)/)).1
    #expect(text.matches(of: /★/).count == 1 && text.contains("★\(leader)"))
    #expect(text.matches(of: /timeout \d+ms/).count == 2)
  }

  @Test func entriesHaveTheColourOfTheirTerm() throws {
    var lab = try Bench(Self.shop, "election")
    lab.press("GVVVV")
    let grid = lab.state.drawn()
    let y = try #require(grid.lines().firstIndex { $0.contains("■■") })
    let roles = (0..<grid.width).filter { grid[$0, y].glyph == "■" }.map { grid[$0, y].style.role }
    #expect(Set(roles).count == 2)
  }

  @Test func kafkasAbbreviationsAreExplained() throws {
    var lab = try Bench(Self.shop.replacing("log: {protocol: raft}", with: "product: kafka"))
    #expect(!lab.state.offeredViews.contains(.replicas))
    _ = lab.state.perform(.replicasView)
    lab.press("G")
    for entry in ["ISR in-sync replicas", "eligible none", "log end", "high watermark"] {
      #expect(lab.state.text.contains(entry))
    }
  }

  @Test func theTimeLegendShowsTheMarksThatOccurOnALine() throws {
    var lab = try Bench(Self.shop, "lost-reply")
    lab.press("3z")
    let title = try #require(lab.lines(with: "┌ Time").first)
    #expect(title.contains("─f─ fault") && !title.contains("heal") && !title.contains("bookmark"))
  }

  @Test func lanesUseFreeSpaceForLongTexts() throws {
    var lab = try Bench(Self.shop, "lost-reply", width: 120, height: 200)
    lab.press("G6z")
    #expect(lab.state.text.contains("gives up on pay: no answer in time"))
  }

  @Test(arguments: LabView.allCases) func everyViewIsStoredAndFitsEveryScreen(view: LabView) throws {
    var lab = try Bench(Self.shop, "lost-reply", glyphs: .ascii)
    var reopened = lab.state
    lab.press("G")
    lab.state.switchView(to: view)
    reopened.recall(lab.state.memory)
    #expect(reopened.view == view)
    for (width, height) in [(40, 10), (60, 16), (80, 24), (120, 35)] {
      lab.send(.input(.resized(width: width, height: height)))
      lab.press("jlkh")
      #expect(lab.state.text.unicodeScalars.allSatisfy { $0.isASCII })
    }
  }
}

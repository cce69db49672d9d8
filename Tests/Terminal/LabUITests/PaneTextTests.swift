import LabEngine
import LabTesting
import LabUI
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import SessionText
import Stepping
import Testing
import Tracing

/// Whatever a pane of the lab shows is also there as plain lines, for those who do not look at a
/// screen: `headway show RUN --step N --pane PANE`.
///
/// Method: one real run under a fault at several steps; every word that a pane shows on a screen so large that nothing
/// is cut must stand in its text twin, made from the same state.
@Suite struct PaneTextTests {
  private static let text = """
    name: shop
    channels: {orders: topic, parcels: {kind: queue, dlq: true}}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}, {publish: orders}, {send: parcels}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
      shipper: {trigger: parcels, do: [{effect: parcel}]}
    expect: {once: [charge, email]}
    scenarios: {payment-dies: {faults: [{crash: pay, after: work}]}}
    """

  /// What the screen says in its own way: its legend, its marks, and what stands there where there is nothing to show.
  private static let ownWords: Set<String> = [
    "request", "reply", "duplicate", "ok", "f", "h", "1x", "has", "and", "uses", "no", "log", "nothing", "for",
    "holds", "so", "far", "client", "call", "in", "sync", "replicas", "eligible", "offset", "high", "watermark",
    "partition", "stored", "term", "data", "control", "timeout",
  ]

  /// The steps of the design and the marks of faults and progress. `show` leaves these to the file and to its events.
  private static let stepWords = words(text).union([
    "1s", "steps", "changed", "key", "at", "crashed", "32ms", "rpc", "queue", "topic", "memory",
  ])

  @Test(arguments: Sweep.table(Pane.allCases.filter { ![.time, .problems, .runs, .story].contains($0) }))
  func theTwinHasEveryFact(pane: Pane) throws {
    let loaded = Lab.load(Array(Self.text.utf8), file: "shop.yaml")
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: "payment-dies", faults: []))
    var session = LabSession(graph, plan, RunOptions(), sources: PlaceSources(loaded))
    let twin = try #require(MomentText.Pane(rawValue: "\(pane)"), "no twin")
    let tip = session.history.tip
    for step in [1, tip / 3, tip / 2, tip] {
      session.go(to: step)
      let text = MomentText(graph: graph, history: session.history, moment: session.moment)
      let style = TextStyle(isColoured: false, glyphs: .unicode, width: 400)
      let known = Self.words(String(decoding: text.bytes(pane: twin, RunOptions(), style: style), as: UTF8.self))
      var state = AppState(
        graph: graph, file: "shop.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
        width: 400, height: 200)
      state.focus = pane
      state.isEnlarged = true
      for place in state.places {
        state.selection = place
        // Without the lines of the screen that belong to no pane, and without the pane's title.
        let shown = state.drawn().lines().dropFirst(pane == .graph ? 3 : 2).dropLast(3).joined(separator: "\n")
        let design = pane == .graph || pane == .inspector ? Self.stepWords : []
        let legend: Set<String> = pane == .graph ? ["done", "waiting", "message"] : []
        let missing = Self.words(shown).subtracting(known).subtracting(Self.ownWords).subtracting(legend)
          .subtracting([state.name(of: place)]).subtracting(design).subtracting(Self.words("later, from here on"))
        #expect(missing.isEmpty, "\(pane) at step \(step): \(missing.sorted())")
      }
    }
  }

  /// Method: the edges around every place, one after the other: the inspector tells of the edge and not of the place,
  /// and the twin has every word of it.
  @Test func theTwinHasEveryFactOfAnEdge() throws {
    let loaded = Lab.load(Array(Self.text.utf8), file: "shop.yaml")
    let graph = try #require(loaded.graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions(), sources: PlaceSources(loaded))
    session.go(to: 3)
    let text = MomentText(graph: graph, history: session.history, moment: session.moment)
    let style = TextStyle(isColoured: false, glyphs: .unicode, width: 400)
    let known = Self.words(String(decoding: text.bytes(pane: .inspector, RunOptions(), style: style), as: UTF8.self))
    var state = AppState(
      graph: graph, file: "shop.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 400, height: 200)
    (state.focus, state.isEnlarged) = (.inspector, true)
    var seen: [String] = []
    for place in state.places {
      state.selection = place
      _ = update(&state, .input(.key(.character(";"))))
      while case .edge = state.selected {
        let shown = state.drawn().lines().dropFirst(2).dropLast(3).joined(separator: "\n")
        #expect(Self.words(shown).subtracting(known).isEmpty, "\(Self.words(shown).subtracting(known).sorted())")
        #expect(!shown.contains("running") && shown.contains("on its way"))
        seen.append(shown)
        _ = update(&state, .input(.key(.character(";"))))
      }
    }
    let all = seen.joined(separator: "\n")
    for fact in ["timeout    1s", "retries    2", "backoff    100ms", "lease      30s", "source     shop.yaml:4"] {
      #expect(all.contains(fact), "\(fact)")
    }
  }

  /// Method: the timeline with branches that left others, bookmarks and a deleted branch: the screen's words stand in
  /// the twin, and every mark on the screen has its line there.
  @Test func theTimelineHasEveryBranchAndMark() throws {
    let graph = try #require(Lab.load(Array(Self.text.utf8), file: "shop.yaml").graph)
    let plan = try #require(Lab.plan(graph, scenario: "payment-dies", faults: []))
    var session = LabSession(graph, plan, RunOptions())
    for (step, place) in [(4, "pay"), (9, "shop"), (6, "pay")] {
      session.go(to: step)
      session.intervene(.fault(try session.fault(written: "{crash: \(place), at: 40ms}")))
      session.go(to: step + 3)
      session.toggleBookmark()
    }
    let isDeleted = session.delete(1)
    #expect(isDeleted)
    let text = MomentText(graph: graph, history: session.history, moment: session.moment)
    let style = TextStyle(isColoured: false, glyphs: .unicode, width: 400)
    let twin = String(decoding: text.bytes(pane: .time, RunOptions(), style: style), as: UTF8.self)
    var state = AppState(
      graph: graph, file: "shop.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 400, height: 60)
    state.focus = .time
    state.isEnlarged = true
    // Without the axis and the scales of the charts.
    let shown = state.drawn().lines().dropFirst(2).dropLast(3).filter { !$0.contains("step 0") && !$0.contains("┤") }
      .joined(separator: "\n")
    let missing = Self.words(shown).subtracting(Self.words(twin)).subtracting(["b", "f", "h"])
    #expect(missing.isEmpty, "\(missing.sorted())")
    let tree = session.history.tree
    let bookmarks = session.history.bookmarks.map(session.history.owner).filter { tree.contains($0.branch) }
    #expect(twin.matches(of: /bookmark/).count == bookmarks.count)
    #expect(twin.matches(of: /\bhere\b/).count == 1)
    #expect(twin.matches(of: /forked from/).count == 2)
    let own = session.history.visibleOrigin(of: session.history.current)?.step ?? -1
    for event in session.history.events where event.kind == .failure && event.step > own {
      #expect(twin.contains("\(event.actor) \(event.text)"))
    }
    for branch in tree {
      let start = session.history.visibleOrigin(of: branch)?.step ?? -1
      for mark in session.history.branches[branch].marks where mark.step > start {
        #expect(Self.words(twin).contains("\(mark.step)"))
      }
    }
  }

  /// Letters and digits in a row, but for words that are cut and for pauses, which follow from the times.
  private static func words(_ text: String) -> Set<String> {
    // A `Regex` for cut words takes quadratic time on the borders of a wide screen.
    let pieces = text.utf8.split(separator: UInt8(ascii: " ")).map { Substring($0) }
    let uncut = pieces.map { $0[($0.lastIndex(of: "…") ?? $0.startIndex)...] }.joined(separator: " ")
    let whole = uncut.lowercased().replacing(/idle for [0-9.]+s|election in [0-9.]+m?s/, with: "")
    return Set(whole.split { !$0.isLetter && !$0.isNumber }.map(String.init))
  }
}

import GraphFile
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabUI
@testable import Tracing

/// Faults are where one looks: `f` on a node, an edge, a message or a replica offers the same ways of breaking under
/// the same keys, hides each that does not apply, whose key says why, and two keys break the thing.
@Suite struct FaultMenuTests {
  private static let ways = "crphduloskY".map { $0 } + ["y"]

  /// A state in which one thing of a kind is selected, by keys alone.
  private static func selecting(_ kind: String) throws -> AppState {
    var state = try Checkout.state(step: 14, width: 160, height: 48)
    state.selection = .node(try #require(state.graph.node(named: "shop")))
    // The made-up run needs later messages for their faults to be offered.
    for edge in state.edges {
      state.history.traffic.passages.append(
        Passage(from: edge.from, to: edge.to, content: .delivery, sent: RunStep(39, at: .start)))
    }
    switch kind {
    case "node": break
    case "channel": state.selection = .channel(try #require(state.graph.channel(named: "orders")))
    case "edge": _ = Checkout.press(";", on: &state)
    case "message": _ = Checkout.press("p", on: &state)
    default:
      // Below the name of the log and what is known of it: the positions, then a line for each server.
      _ = Checkout.press("4jjj", on: &state)
    }
    return state
  }

  @Test func `every fault of the picker can be read`() throws {
    let base = try Self.selecting("node")
    var drafts = [FaultDraft()]
    var keywords: Set<FaultKeyword> = []
    while let draft = drafts.popLast() {
      var state = base
      if case .plan(let text) = state.pick(draft).last {
        keywords.insert(try GraphReader.decodeFault(text, in: state.graph).get().kind.keyword)
      } else if case .menu(let menu) = state.layers.last {
        for case .pick(let next)? in menu.items.map(\.effect) { drafts.append(next) }
      }
    }
    #expect(keywords == Set(FaultKeyword.allCases.filter { !$0.has(.breaksNothing) }))
  }

  /// Method: the menu of each kind of thing has a line for each way; at least one applies and one does not, with a
  /// reason; each that applies is two keys away from being done.
  @Test(arguments: [
    ("node", "cpduloskY"), ("channel", "cpdulo"), ("edge", "pdulo"), ("message", "pdul"), ("replica", "cpyY"),
  ]) func everyKindOfThingBreaksUnderTheSameKeys(kind: String, applying: String) throws {
    let base = try Self.selecting(kind)
    var state = base
    _ = Checkout.press("f", on: &state)
    guard case .menu(let menu)? = state.layers.last else {
      Issue.record("no menu")
      return
    }
    #expect(menu.items.allSatisfy { $0.refusal == nil })
    var open = ""
    for way in Self.ways {
      guard let key = way.unicodeScalars.first, way != "Y" || kind == "node" || kind == "replica" else { continue }
      let item = try #require((menu.items + menu.hiddenItems).first { $0.key == .character(key) }, "\(kind): \(way)")
      var pressed = state
      var commands = Checkout.press(String(way), on: &pressed)
      if pressed.card?.title.hasSuffix("which?") == true { commands = Checkout.press(String(way), on: &pressed) }
      guard item.refusal == nil else {
        #expect(commands.isEmpty && pressed.notice == item.refusal && item.refusal?.isEmpty == false)
        continue
      }
      open.append(way)
      guard case .intervene? = commands.first, commands.count == 1, pressed.layers.isEmpty else {
        Issue.record("\(way) on a \(kind) does \(commands)")
        continue
      }
    }
    #expect(open.sorted() == applying.sorted(), "\(menu.title)")
  }

  /// Method: the engine does what the menus offer: for one thing of each kind of a running design, the first dozen
  /// lines without a reason against them each make a branch.
  @Test(arguments: [("", LogChoice.ideal), (";", .ideal), ("p", .ideal), ("4jjj", .replicated)])
  func whatIsOfferedCanBeDone(keys: String, logs: LogChoice) throws {
    let graph = try Checkout.graph()
    var session = LabSession(graph, .calm(of: graph), RunOptions(logs: logs))
    session.go(to: 3)
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 1, history: session.history, moment: session.moment,
      glyphs: .unicode, width: 160, height: 48)
    state.selection = .node(try #require(graph.node(named: "shop")))
    _ = Checkout.press(keys + "f", on: &state)
    guard case .menu(let menu)? = state.layers.last else {
      Issue.record("no menu")
      return
    }
    let open = menu.items.filter { $0.refusal == nil }.prefix(12)
    #expect(open.count > 2, "\(menu.title)")
    for item in open {
      guard case .intervene(let intervention)? = item.effect else { continue }
      var copy = session
      let isDone = copy.intervene(intervention)
      #expect(isDone, "\(menu.title): \(item.label)")
    }
  }

  /// Method: at every third step of a real run, each fault that the menu of a place offers is injected.
  @Test func everyOfferedFaultStrikes() throws {
    let graph = try Checkout.graph()
    var session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 1, history: session.history, moment: session.moment,
      glyphs: .unicode, width: 80, height: 24)
    let orders = try #require(graph.channel(named: "orders"))
    let shop = try #require(graph.node(named: "shop"))
    var labels: Set<String> = []
    for step in stride(from: 0, through: session.history.tip, by: Sweep.input(3, small: 12)) {
      session.go(to: step)
      state.moment = session.moment
      var builder = FaultMenuBuilder(state: state)
      builder.addFaults(of: shop)
      builder.addFaults(of: orders)
      for item in builder.kinds.flatMap(\.targets) {
        guard case .intervene(let intervention)? = item.effect else { continue }
        var copy = session
        copy.intervene(intervention)
        #expect(copy.unstruckCount == 0, "step \(step): \(item.label)")
        labels.insert(item.label)
      }
    }
    #expect(labels.contains("drop the next reply from pay"))
  }
}

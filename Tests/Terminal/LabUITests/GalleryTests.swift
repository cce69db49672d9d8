import LabEngine
import LabUI
import Lessons
import ProgressGraph
import Screen
import Testing

/// Method: the gallery as a value, with designs that are read here and files that cannot be.
@Suite struct GalleryTests {
  static let outbox = """
    name: outbox
    summary: Stock and event exist together or not at all
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{tx: [{write: stock}, {publish: changes}]}]}
      index: {trigger: changes, do: [{write: row, version: order_id}]}
    """

  /// Two designs here, of which one is broken, and two in the library.
  static func state(
    width: Int = 100, height: Int = 30, glyphs: GlyphSet = .unicode, keys: KeyMap = KeyMap()
  ) -> GalleryState {
    let entries = [
      GalleryEntry(.folder, path: "a.yaml", folder: "", name: "a"),
      GalleryEntry(.folder, path: "b.yaml", folder: "", name: "b"),
      GalleryEntry(.library, path: "/lib/checkout/chain.yaml", folder: "checkout", name: "chain"),
      GalleryEntry(.library, path: "/lib/stock/box.yaml", folder: "stock", name: "box"),
    ]
    var state = GalleryState(
      entries: entries, folders: [GalleryFolder(.library, name: "checkout", summary: "An order and its parts")],
      glyphs: glyphs, keys: keys, width: width, height: height)
    let texts = [Checkout.text, "nodes: [", Checkout.text, outbox]
    for (position, text) in texts.enumerated() {
      state.fill(position, with: Lab.load(Array(text.utf8), file: "\(position).yaml"))
    }
    return state
  }

  /// Method: the lessons are behind one choice, each with its progress, and are found by what they are about.
  @Test func lessonsAreListedWithTheirStanding() throws {
    var shelves = (1...3).map { GalleryEntry(.lessons, path: "\($0)", folder: "", name: "0\($0)-x") }
    for index in shelves.indices { shelves[index].position = "1.\(index + 1)" }
    let design = GalleryEntry(.library, path: "a.yaml", folder: "", name: "a")
    var state = GalleryState(entries: shelves + [design], folders: [], glyphs: .unicode, width: 100, height: 30)
    let lesson = try Teaching.lesson()
    for (position, standing) in [Standing.done, .step(2, of: 4), .new].enumerated() {
      state.fill(position, with: .lesson(lesson, standing: standing, try Checkout.graph()))
    }
    state.fill(3, with: Lab.load(Array(Self.outbox.utf8), file: "a.yaml"))
    #expect(state.text.contains("next: Break it (1 of 3 done)"))
    #expect(press([.enter], on: &state).isEmpty)
    for part in ["1.1  done Break it", "1.2  2/4  Break it", "1.3       Break it"] {
      #expect(state.text.contains(part), "\(part) is not in\n\(state.text)")
    }
    #expect(press([.enter], on: &state) == [.open(1)])
    #expect(press(typed("/dual write") + [.enter], on: &state) == [.open(0)])
  }

  private func press(_ keys: [Key], on state: inout GalleryState) -> [GalleryCommand] {
    keys.flatMap { state.handle(.key($0)) }
  }

  private func typed(_ text: String) -> [Key] { text.unicodeScalars.map { .character($0) } }

  @Test(arguments: [(40, 10), (80, 24), (160, 48)])
  func theDoorLeadsToAListAndBack(width: Int, height: Int) {
    var state = Self.state(width: width, height: height)
    for part in ["Headway: ", "Below this folder", "> a", "✗ b", "Examples", "Build your own", "q quit"] {
      #expect(state.text.contains(part), "\(part) is not in\n\(state.text)")
    }
    #expect(!state.text.contains("…") && !state.text.contains("chain"))
    #expect(press([.down, .down, .enter], on: &state).isEmpty)
    #expect(state.text.contains("checkout  An order and its parts") && !state.text.contains("together"))
    #expect(state.text.contains("A checkout to be looked at"))
    #expect(press([.enter], on: &state) == [.open(2)])
    #expect(press(typed("q"), on: &state).isEmpty && state.text.contains("> Examples"))
    #expect(press([.down, .enter, .enter], on: &state) == [.create("design.yaml")])
  }

  @Test func manyOwnDesignsGetAList() {
    let entries = (0..<9).map { GalleryEntry(.folder, path: "\($0).yaml", folder: "", name: "design-\($0)") }
    var state = GalleryState(entries: entries, folders: [], glyphs: .unicode, width: 80, height: 24)
    #expect(state.text.contains("6 more") && !state.text.contains("design-3"))
    #expect(press(typed("jjj") + [.enter] + typed("G") + [.enter], on: &state) == [.open(8)])
  }

  /// Method: by name, by a word of the summary, and by concepts that no file names; the answer is what Enter opens.
  @Test(arguments: [
    ("chain", 2), ("together", 3), ("outbox", 3), ("fencing", 3), ("dead-letter", 0), ("STOCK box", 3),
  ])
  func searchFinds(_ words: String, _ position: Int) {
    var state = Self.state()
    #expect(press(typed("/" + words) + [.enter], on: &state) == [.open(position)])
  }

  @Test(arguments: ["sqs", "temporal", "batch", "consumer group"])
  func searchFindsRealSystems(_ words: String) {
    let design = """
      channels: {jobs: {product: sqs}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        starter: {kind: function, instances: 2, trigger: jobs, do: [{call: flow}]}
        flow: {engine: temporal, do: [{effect: mail}]}
      """
    var state = Self.state()
    state.fill(3, with: Lab.load(Array(design.utf8), file: "3.yaml"))
    #expect(press(typed("/" + words) + [.enter], on: &state) == [.open(3)])
  }

  @Test func whatIsNowhereIsToldAndEscapeShowsAllAgain() {
    var state = Self.state()
    _ = press(typed("/zebra"), on: &state)
    #expect(state.text.contains("nothing matches \"zebra\""))
    #expect(press([.enter], on: &state).isEmpty)
    #expect(press([.escape], on: &state).isEmpty)
    #expect(state.selected == 0)
  }

  @Test func aBrokenFileSaysWhereAndDoesNotOpen() {
    var state = Self.state()
    #expect(press([.down, .enter], on: &state).isEmpty)
    #expect(state.notice.contains("b cannot be opened: 1:"))
  }

  /// Method: `q` ends a search first and the program second; Escape never ends it.
  @Test func quittingHasLayers() {
    var state = Self.state()
    _ = press(typed("/chain") + [.enter], on: &state)
    #expect(press(typed("q"), on: &state).isEmpty)
    #expect(press([.escape], on: &state).isEmpty)
    #expect(press(typed("q"), on: &state) == [.quit(keepsScreen: false)])
  }

  /// Method: the help lists the keys and runs the chosen line; the first click selects, the second opens.
  @Test func helpRunsAndTheMouseSelects() throws {
    var state = Self.state()
    #expect(press(typed("?") + [.enter], on: &state) == [.open(0)])
    _ = press([.down, .down, .enter, .down], on: &state)
    let row = try #require(state.drawn().lines().firstIndex { $0.contains("chain") })
    let click = TerminalInput.mouse(MousePress(.left, at: Point(x: 4, y: row)))
    #expect(state.handle(click).isEmpty)
    #expect(state.selected == 2)
    #expect(state.handle(click) == [.open(2)])
  }
}

extension GalleryState {
  func drawn() -> Grid {
    var grid = Grid(width: width, height: height)
    view(self, into: &grid)
    return grid
  }

  var text: String { drawn().lines().joined(separator: "\n") }
}

import Foundation
import LabEngine
import LabTesting
import LabUI
import Lessons
import ProgressGraph
import Results
import Screen
import Testing

@testable import Stepping

@Suite struct ViewGoldenTests {
  private static let sizes = [(160, 48), (100, 30), (80, 24), (60, 16), (40, 10), (20, 5)]

  /// Method: one made-up moment at each rung of the size ladder in both glyph sets, as characters and as styles,
  /// compared with the files in `Goldens`. `HEADWAY_ACCEPT=1` rewrites them.
  @Test(arguments: sizes.indices, GlyphSet.allCases)
  func screensAreAsRecorded(size: Int, glyphs: GlyphSet) throws {
    let (width, height) = Self.sizes[size]
    let state = try Checkout.state(width: width, height: height, glyphs: glyphs)
    try compare(state.drawn(), with: "\(width)x\(height)-\(glyphs.rawValue)")
  }

  /// Method: what lies over the panes, at the size where all of it must be reachable.
  @Test(arguments: [
    "f", "?", "B", ":zoom", "/pay", "a", "z", "t12", "8", "8zjjj", "4", "s4", "s4zjjj", "O", "OO", "Oa", "6", "6zG",
    "6zllk",
  ])
  func layersAreAsRecorded(keys: String) throws {
    var state = try Checkout.state(step: 31)
    _ = Checkout.press(keys, on: &state)
    let name = keys == "?" ? "help" : keys.filter { $0.isLetter || $0.isNumber }
    let layer = keys.first == "/" ? "find-" : keys.first == ":" ? "palette-" : ""
    try compare(state.drawn(), with: "80x24-after-\(layer)\(name)")
  }

  /// Method: menus of what the engine answers, at the same size.
  @Test func answersAreAsRecorded() throws {
    let answers: [(String, AppEvent)] = [
      ("e", .explained(Checkout.explanation)), ("v", .checked(Checkout.report)),
      ("R", .shrunk(LabSession.Shrinking(code: .dup, subject: "reserved", before: 3, after: 1))),
    ]
    for (key, answer) in answers {
      var state = try Checkout.state(step: 31)
      _ = update(&state, answer)
      try compare(state.drawn(), with: "80x24-after-\(key)")
    }
  }

  /// Method: the logs that `shop` uses at the other rungs of the ladder, and what a weakened one adds to every screen.
  @Test(arguments: [(160, 48), (60, 16), (40, 10)])
  func logsAreAsRecorded(width: Int, height: Int) throws {
    var state = try Checkout.state(step: 2, width: width, height: height)
    state.history.weakened = [WeakenedLog(log: "orders", runs: "raft", knobs: ["persist_vote=false"])]
    _ = Checkout.press("s4", on: &state)
    try compare(state.drawn(), with: "\(width)x\(height)-weakened-s4")
  }

  /// Method: the panel of a lesson when a step begins, with the keys, with a question and at the end, from a full
  /// screen to the smallest that has panes.
  @Test(arguments: [(160, 48), (80, 24), (40, 10)])
  func lessonsAreAsRecorded(width: Int, height: Int) throws {
    let size = "\(width)x\(height)"
    var state = try Teaching.state(try Teaching.play(hints: 1), width: width, height: height)
    try compare(state.drawn(), with: "\(size)-lesson-card")
    _ = Checkout.press("T", on: &state)
    try compare(state.drawn(), with: "\(size)-lesson-task")
    state = try Teaching.state(try Teaching.play(step: 2, .asked), .reached, width: width, height: height)
    try compare(state.drawn(), with: "\(size)-lesson-question")
    state = try Teaching.state(try Teaching.play(step: 2, .done), .reached, width: width, height: height)
    try compare(state.drawn(), with: "\(size)-lesson-end")
  }

  private func compare(_ grid: Grid, with name: String) throws {
    let path = URL(fileURLWithPath: #filePath).deletingLastPathComponent().path + "/Goldens/\(name).txt"
    let text = (grid.lines() + ["", "styles"] + styles(of: grid)).joined(separator: "\n") + "\n"
    if TextFile.acceptsChanges {
      #expect(TextFile.write(text, to: path))
      return
    }
    let recorded = try #require(TextFile.read(path), "no golden file \(name); record it with HEADWAY_ACCEPT=1")
    #expect(text == recorded, "\(name) differs; look at it:\n\(text)")
  }

  /// A letter for each cell's role: upper case is bold, `#` reverse, `,` dim. Trailing plain cells are left out.
  private func styles(of grid: Grid) -> [String] {
    (0..<grid.height).map { y in
      var line = ""
      for x in 0..<grid.width { line += letter(grid[x, y].style) }
      while line.last == "." { line.removeLast() }
      return line
    }
  }

  private func letter(_ style: Style) -> String {
    if style.isReversed { return "#" }
    if style.isDim { return "," }
    let letter =
      switch style.role {
      case .plain: style.isBold ? "P" : "."
      case .muted: "m"
      case .accent: "a"
      case .good: "g"
      case .bad: "b"
      case .warning: "w"
      case .rpc: "r"
      case .queue: "q"
      case .topic: "t"
      case .selection: "s"
      case .title: "l"
      }
    return style.isBold ? letter.uppercased() : letter
  }
}

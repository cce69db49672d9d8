import GraphDrawing
import LabEngine
import LabGraph
import LabTesting
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping

@testable import LabUI

/// A lab at 80x24 on the story of one run, which carries out the steps that keys ask for.
struct StoryLab {
  @Boxed var session: LabSession
  @Boxed var state: AppState

  init(
    _ graph: Graph, _ plan: RunPlan, _ options: RunOptions = RunOptions(), about finding: Riddle? = nil,
    blamed blame: Blame? = nil
  ) {
    var session = LabSession(graph, plan, options)
    let problem = finding.flatMap(session.step) == nil ? session.leadingFailure() : finding
    session.go(to: problem.flatMap(session.step) ?? .max)
    var state = AppState(
      graph: graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 80, height: 24)
    state.openStory(of: problem)
    _ = update(&state, .docked(session.explainRun(problem, blamed: blame)))
    self.session = session
    self.state = state
    go(to: session.moment.step)
  }

  var map: String { state.frame().cropped(to: state.area(of: .graph)).lines().joined(separator: "\n") }

  var story: [Story.Line] { state.panes.story.why?.story.lines ?? [] }
  var lines: [String] { story.map(\.text) }

  /// The numbers that the screen has in the box of a place: in its top border, or at the ends of its rows.
  func numbers(at place: Edge.End) -> [Int] {
    guard let box = state.scene.box(of: place), let area = state.drawing?.boxes[box], let canvas = state.canvas else {
      return []
    }
    let (screen, corner) = (state.frame(), canvas.cell(of: Point(x: area.x, y: area.y)))
    let rows = (corner.y..<corner.y + area.height).map { y in
      let points = (corner.x..<corner.x + area.width).map { Point(x: $0, y: y) }.filter(canvas.viewport.contains)
      let cells = points.map { screen[$0.x, $0.y] }
      return cells.map { $0.style == StoryPath.numberStyle ? "\($0.glyph)" : "," }.joined()
    }
    return rows.flatMap { $0.split(separator: ",") }.flatMap { range -> [Int] in
      let ends = range.split(separator: "-").compactMap { Int($0) }
      return ends.count == 2 ? Array(ends[0]...ends[1]) : ends
    }
  }

  mutating func press(_ keys: String) {
    for case .go(let step) in Checkout.press(keys, on: &state) { go(to: step) }
  }

  mutating func send(_ input: TerminalInput) { _ = update(&state, .input(input)) }

  mutating func go(to step: Int) {
    session.go(to: step)
    _ = update(&state, .session(session.history, session.moment))
  }
}

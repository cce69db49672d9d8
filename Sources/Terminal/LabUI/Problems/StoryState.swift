import GraphDrawing
import Primitives
import Remedies
import Reporting
import Results
import Screen
import SessionText
import Stepping

/// The explanation of the current branch, with its story, which is too costly to derive for each frame.
struct DockedExplanation: Sendable {
  let explanation: Explanation
  let story: Story
  /// Nil where there is nothing to explain.
  let storySteps: StorySteps?
  /// Of its fix, the longest first.
  let fixWords: [String]
  /// A recording shows it only once the failure has happened.
  var firstStep = 0
  /// True once the search for a fix has ended, with or without one.
  var isAdvised = false

  init(_ explanation: Explanation) {
    self.explanation = explanation
    story = Story(explanation)
    storySteps = explanation.evidence.map { [story] in StorySteps(of: story, $0.chain, in: $0.graph) }
    fixWords = explanation.edit.flatMap { explanation.advice?.descriptions(of: $0) } ?? []
    isAdvised = explanation.advice != nil
  }
}

/// What the Story pane explains, and its selected line.
struct StoryState: PaneState {
  @Boxed private(set) var why: DockedExplanation? = nil
  /// The anomaly that the current branch was opened for.
  private(set) var problem: Riddle?
  /// Nil until the user moves it; the present step then decides.
  private(set) var line: Int?
  /// The step at which the lab has opened the run.
  var openingStep: Int?

  init(about problem: Riddle? = nil) { self.problem = problem }

  mutating func show(_ new: DockedExplanation?) {
    if new?.story != why?.story { line = nil }
    why = new
  }

  /// The step of each line. The last line of missing work has no event of its own.
  var steps: [Int] {
    (why?.story.lines ?? []).reduce(into: []) { steps, line in steps.append(max(steps.last ?? 0, line.step)) }
  }

  /// By line: how it has gone, or that it has yet to happen.
  func marks(at step: Int) -> [StepMark] {
    zip(why?.story.lines ?? [], steps).map { line, own in
      own > step ? .notReached : [.failure, .fault].contains(line.kind) ? .failed : .done
    }
  }

  /// The selected line of the story; nil before its first.
  func cursor(at step: Int) -> Int? {
    let steps = steps
    return line.flatMap { steps.dropFirst($0).first } == step ? line : steps.lastIndex { $0 <= step }
  }

  mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
    let pane = StoryPane(lab)
    let target: Int?
    switch input {
    case .scroll: return [.pass(input, to: .problems)]
    case .open: return pane.offer.map { [$0.request] } ?? []
    case .shift(let sign): target = (pane.cursor ?? -1) + sign
    case .jump(let match): target = match
    case .click(let point): target = pane.line(at: point, in: lab.area(of: .story))
    }
    guard let target = target?.clamped(toCount: pane.lines.count), !pane.lines.isEmpty else { return [] }
    line = target
    return [.seek(pane.lines[target].step)] + (pane.lines[target].place.map { [.select(.place($0))] } ?? [])
  }

  func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { StoryPane(lab).draw(into: &grid, in: area) }
  func matches(in lab: AppState) -> [Int] { lab.matches(among: StoryPane(lab).lines.map(\.text)) }
  func cursor(in lab: AppState) -> Int { StoryPane(lab).cursor ?? -1 }
}

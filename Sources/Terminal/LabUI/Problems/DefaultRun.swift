import Checking
public import LabEngine
import Primitives
import ProgressGraph
public import Results
import Screen
import SessionText
import Stepping

/// The run behind a warning HW115. It needs another design than the lab's: the one with the real client's default.
public struct DefaultRun: Sendable {
  let settings: [DefaultName]
  /// The edits: `await: false`.
  let words: String
  /// At the failure.
  @Boxed var session: LabSession
  @Boxed var explanation: Explanation

  /// Nil if the warning has no run, or the design no longer leaves the setting open.
  public init?(_ harm: HarmfulDefault, of loaded: LoadedGraph, seed: UInt64) {
    guard let run = harm.run, let edited = loaded.withRealDefaults(harm.settings), let graph = edited.graph else {
      return nil
    }
    let options = RunOptions(seed: run.seed ?? seed, logs: harm.logs)
    var session = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(loaded))
    let scenario = run.scenario.flatMap { Lab.plan(graph, scenario: $0, faults: []) }
    guard let plan = scenario ?? session.plan(of: run) else { return nil }
    session.start(plan)
    let failure = harm.violation.map { Riddle.anomaly($0.code, subject: $0.subject) } ?? session.firstFailure
    explanation = session.explainRun(failure)
    session.go(to: failure.flatMap(session.step) ?? .max)
    self.session = session
    settings = harm.settings
    words = harm.words
  }
}

extension ShownFix {
  init(_ run: DefaultRun, of lab: AppState) {
    title = nil
    obstacle = nil
    places = run.settings.map(\.node)
    runs = RunList(lab)
    realDefault = run.words
    let brief = "With \(run.words), the real client's default."
    let forms = [brief + " Your file leaves that open: state what your code does.", brief]
    descriptions = forms.map { [StyledLine($0, Style(.warning, bold: true))] }
  }
}

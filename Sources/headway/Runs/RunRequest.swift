import Glibc
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping
import Text
import Tracing

/// A graph and what is to be run of it, for commands whose result is no report: whatever is wrong with the input is
/// told on stderr as every command tells it, and ends the command.
struct RunRequest {
  let loaded: LoadedGraph
  let plan: RunPlan
  let options: RunOptions
  /// Nil for a graph file.
  private var saved: RunFile?
  var view: RunFile.View? { saved?.view }
  var isSavedRun: Bool { saved != nil }
  /// Whether the whole run will do where a saved one was shortened to what matters of it.
  var acceptsWhole = false
  var branchOptions = BranchOptions.tracingAll
  private var notice: String?

  /// A graph file with a scenario of its own and faults of the command line.
  init(
    graph path: String, scenario: String? = nil, load: String? = nil, requests: RequestOptions? = nil,
    faults: [String] = [], choices: ForcedChoices = .none, _ options: RunOptions, colour: ColourChoice,
    among names: FileNames = FileNames(), changes: ChangeOptions? = nil
  ) throws(CommandFailure) {
    switch GraphInput.read(.file(path: path), among: names) {
    case .unreadable(let report):
      throw Self.refusal(report, colour)
    case .text(let bytes, let file):
      var loaded = GraphInput.load(bytes, file: file, from: .file(path: path))
      if let changes { loaded = try changes.applied(to: loaded) }
      var request = Lab.plan(loaded, scenario: scenario, load: load, faults: faults, choices: choices, as: "--fault")
      if case .plan(let plan) = request, let graph = loaded.graph, let requests {
        request = .plan(try plan.applying(requests, in: graph))
      }
      try self.init(loaded, request, scenario: scenario, options, colour)
    }
  }

  /// The run without faults of a design that has been read already.
  init(_ loaded: LoadedGraph, _ options: RunOptions, colour: ColourChoice) throws(CommandFailure) {
    try self.init(loaded, Lab.plan(loaded, scenario: nil, faults: [], as: "faults"), options, colour)
  }

  /// A saved run, from itself alone.
  init(saved path: String, colour: ColourChoice) throws(CommandFailure) {
    let run = try SavedRuns.read(path)
    let loaded = Lab.load(savedIn: run)
    try self.init(loaded, Lab.plan(of: run, in: loaded), RunOptions(seed: run.seed, logs: run.logs), colour)
    saved = run
  }

  init(_ log: LogOpening, _ options: RunOptions, colour: ColourChoice) throws(CommandFailure) {
    let request = Lab.plan(log.loaded, scenario: nil, faults: [], as: "faults")
    try self.init(log.loaded, request, RunOptions(seed: options.seed), colour)
    notice = log.notice
  }

  /// The design of a saved session, from itself alone.
  init(session: SavedSession, colour: ColourChoice) throws(CommandFailure) {
    try self.init(session.design, session.options, colour: colour)
  }

  private init(
    _ loaded: LoadedGraph, _ request: PlanRequest, scenario: String? = nil, _ options: RunOptions,
    _ colour: ColourChoice
  ) throws(CommandFailure) {
    switch request {
    case .plan(let plan):
      self.loaded = loaded
      self.plan = plan
      self.options = options
    case .mistakes(let mistakes):
      var report = Lab.report(on: loaded)
      // A graph that cannot be executed has no faults to be wrong: the mistakes are its own.
      if loaded.graph != nil { report.diagnostics += mistakes }
      throw Self.refusal(report, colour)
    case .unknownScenario(let known):
      throw Self.unknownScenario(scenario ?? "", among: known)
    }
  }

  /// The run as a session, at its start.
  ///
  /// - Parameter path: what was asked for, for messages.
  func session(of path: String) throws(CommandFailure) -> LabSession {
    guard let graph = loaded.graph else { throw CommandFailure.cannot("'\(path)' cannot be executed") }
    var session = LabSession(graph, plan, options, sources: PlaceSources(loaded), branchOptions)
    try start(in: &session, of: path)
    // The lab says it on its screen.
    if !acceptsWhole, let difference = difference(in: session) { Console.message("note: \(Notes.oneLine(difference))") }
    return session
  }

  /// Shows the run on a branch of its own, at its start; one that the session has already is not made again.
  func start(in session: inout LabSession, of path: String) throws(CommandFailure) {
    session.start(plan, doing: saved?.byHand?.interventions ?? [], branchOptions)
    if session.history.isCut, let signal = Interruption.signal { throw .verdict(128 + signal) }
    guard let saved else { return }
    session.name(lineage: saved.view?.branches ?? [])
    session.go(to: session.history.tip)
    // A session runs the plan anew; showing another run than the saved one without a word would be a lie.
    let isWhole = acceptsWhole && shows(saved.expected.outcome, session.history)
    guard session.moment.stateHash == saved.hashes.final || isWhole || isCut(saved, in: session) || isOutdated(saved)
    else {
      throw CommandFailure.cannot(
        """
        its faults alone do not reproduce this run: it was shrunk, stepped by hand, or found by --exhaustive; \
        `headway replay \(quotedPath(path))` prints it
        """)
    }
    if let seen = saved.seen { session.mark(seen) }
    session.go(to: 0)
  }

  private func isCut(_ run: RunFile, in session: LabSession) -> Bool {
    session.history.isCut && session.history.tip < run.outcome.steps
  }

  private func shows(_ codes: [AnomalyCode], _ history: LabHistory) -> Bool {
    let seen = history.branches[history.current].codes
    return !codes.isEmpty && codes.allSatisfy { seen.contains($0.rawValue) }
  }

  /// True for a run of another version that its faults led to. Even if its actions still replay, this version may
  /// schedule others.
  private func isOutdated(_ run: RunFile) -> Bool {
    run.engine != RunFile.engineVersion && !run.isInterleaving(of: loaded)
  }

  /// The step of the session's branch at which a saved run opens.
  func viewedStep(in session: LabSession) -> Int { saved.map(session.step(viewedIn:)) ?? 0 }

  /// How the run that a session shows differs from the saved one; nil where it does not.
  func difference(in session: LabSession) -> String? {
    let branch = session.history.branches[session.point.branch]
    let end = LabPoint(branch: session.point.branch, step: branch.tip)
    guard let saved else { return notice }
    if let obstacle = session.obstacles.first { return obstacle }
    if isCut(saved, in: session) {
      return "this shows the first \(branch.tip) of the run's \(saved.outcome.steps) steps"
    }
    guard session.moment(at: end).stateHash != saved.hashes.final else { return nil }
    guard isOutdated(saved) else { return "the saved run was shrunk; this is the full run" }
    // Whether a run fits its trace matters more than its number of steps.
    if saved.seen != nil, branch.codes == saved.expected.outcome.map(\.rawValue) { return nil }
    return
      "the saved run was \(saved.outcome.words), and is now \(RunOutcome(codes: branch.codes, steps: branch.tip).words)"
  }

  static func unknownScenario(_ wanted: String, among known: [String]) -> CommandFailure {
    let nearest = nearestWord(to: wanted, among: known).map { "; did you mean `\($0)`?" }
    let list = known.isEmpty ? "; the file has none" : "; the file has " + known.joined(separator: ", ")
    return CommandFailure(message: "there is no scenario `\(wanted)`\(nearest ?? list)", status: 64)
  }

  private static func refusal(_ graph: GraphReport, _ colour: ColourChoice) -> CommandFailure {
    let report = Report(command: .run, seed: 1, logs: .replicated, graphs: [graph])
    let style = Console.style(of: STDERR_FILENO, colour: colour)
    Console.write(ReportText.bytes(of: report, style: style), to: STDERR_FILENO)
    return .verdict(2)
  }
}

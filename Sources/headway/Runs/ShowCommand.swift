public import ArgumentParser
import LabEngine
import LogBench
import Reporting
public import SessionText
import Stepping
import Tracing

/// A pane of the lab as lines of text, for those without a screen.
struct ShowCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Print what a pane of the lab shows at a step, as lines of text.",
    discussion: """
      EXAMPLES:
        headway show checkout.yaml
        headway show checkout.yaml --fault '{crash: pay, after: work}' --step 40 --pane inspector
        headway show crash.json --pane properties
        headway show checkout.yaml --step 40 --pane diff --against 12
        headway show checkout.yaml --watch 'orders.stored - orders.done'
        headway show raft-persist_vote-C8.json --step 9
      """)

  @Argument(help: ArgumentHelp("A graph file, or a saved run (*.json).", valueName: "run|graph"), completion: .file())
  var path: String

  @Option(
    parsing: .unconditional,
    help: ArgumentHelp("The step to show. (default: the last)", valueName: "n"), transform: Self.parseStep)
  var step: Int?

  @Option(
    help: ArgumentHelp(
      "The pane to show. (default: graph; log for a run of `headway log`)",
      valueName: "graph|inspector|time|log|events|lanes|properties|diff|progress|coupling"))
  var pane: MomentText.Pane?

  @Option(
    parsing: .unconditional,
    help: ArgumentHelp("The step that `--pane diff` compares with. (default: the one before)", valueName: "n"),
    transform: Self.parseStep)
  var against: Int?

  @Option(
    help: ArgumentHelp(
      "Track a value, such as orders.waiting, over the whole run in the properties pane. Repeatable.",
      valueName: "place.fact"))
  var watch: [String] = []

  @Option(help: ArgumentHelp("Run this scenario of the graph.", valueName: "name"))
  var scenario: String?

  @Option(help: ArgumentHelp("Add a fault, in graph file syntax. Repeatable.", valueName: "fault"))
  var fault: [String] = []

  @OptionGroup var requests: RequestOptions

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the result to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(help: ArgumentHelp("When to use colour; auto means on a terminal.", valueName: "auto|always|never"))
  var color: ColourChoice = .auto

  @OptionGroup var engine: EngineOptions

  func run() throws {
    var files = TakenFiles(reading: [path])
    let delivery = try Delivery(to: output, colour: color, sparing: &files)
    let isSaved = SavedRuns.isSaved(path)
    if isSaved, !requests.isEmpty { throw CommandFailure(message: "a saved run already has its load", status: 64) }
    if isSaved, case .log(let run) = try SavedRuns.content(path) {
      try show(run, delivery)
      return
    }
    let request =
      isSaved
      ? try RunRequest(saved: path, colour: color)
      : try RunRequest(graph: path, scenario: scenario, requests: requests, faults: fault, engine.run, colour: color)
    guard let graph = request.loaded.graph else { throw CommandFailure.cannot("'\(path)' cannot be executed") }
    var session = try request.session(of: path)
    session.go(to: step ?? session.history.tip)
    if let step, session.moment.step != step {
      throw CommandFailure(message: "the run ends at step \(session.history.tip)", status: 64)
    }
    for expression in watch {
      do throws(WatchMistake) { try session.watch(expression) } catch {
        throw CommandFailure(message: error.message, status: 64)
      }
    }
    let text = MomentText(
      graph: graph, history: session.history, moment: session.moment, other: try other(in: session))
    let usual = watch.isEmpty ? MomentText.Pane.graph : .properties
    try delivery.deliver(text.bytes(pane: pane ?? usual, request.options, style: delivery.style))
  }

  /// What a diff compares with; nil for the other panes.
  private func other(in session: LabSession) throws(CommandFailure) -> LabMoment? {
    guard pane == .diff else {
      if against != nil { throw CommandFailure(message: "`--against` requires `--pane diff`", status: 64) }
      return nil
    }
    let step = against ?? max(0, session.moment.step - 1)
    guard step <= session.history.tip else {
      throw CommandFailure(message: "the run ends at step \(session.history.tip)", status: 64)
    }
    return session.moment(at: LabPoint(branch: session.point.branch, step: step))
  }

  /// The picture of one log at a step of a saved violation.
  private func show(_ run: BenchRunFile, _ delivery: Delivery) throws {
    guard pane == nil || pane == .log else {
      throw CommandFailure(message: "a run of `headway log` has only the pane `log`", status: 64)
    }
    let replay = try LogRequest.replay(run, from: path)
    let report = replay.report
    // Showing another run than the saved one would be a lie.
    if run.difference(from: replay) != nil {
      throw CommandFailure.cannot(
        "this version runs it differently; `headway replay \(quotedPath(path))` shows the first difference")
    }
    let tip = report.steps.count
    guard step ?? tip <= tip else { throw CommandFailure(message: "the run ends at step \(tip)", status: 64) }
    try delivery.deliver(BenchText.picture(of: BenchOutcome(report), step: step ?? tip, style: delivery.style))
  }

  @Sendable static func parseStep(_ word: String) throws -> Int {
    guard let step = Int(word), step >= 0 else { throw ValidationError("Steps count from 0.") }
    return step
  }
}

extension MomentText.Pane: ExpressibleByArgument {}

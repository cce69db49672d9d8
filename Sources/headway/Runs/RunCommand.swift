import ArgumentParser
import Checking
import Glibc
import LabEngine
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Stepping
import Tracing

/// One seeded run, told as a trace.
struct RunCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run a design once and print its trace.",
    discussion: """
      EXAMPLES:
        headway run checkout.yaml
        headway run checkout.yaml --fault '{crash: pay, after: work}'
        headway run checkout.yaml --scenario payment-dies --save payment-dies.json
        headway run checkout.yaml --fault '{crash: pay, after: work}' --shrink --save shortest.json
        headway run shop.yaml --same product_id --fault '{hold: shop, before: stock-2, until: stock-2}'
        headway run checkout.yaml --load '~50/s for 1m'
        headway run checkout.yaml --seed 7 --logs ideal --format json

      Without --scenario and --fault, it runs the default load with no faults (the calm run).

      --shrink minimises a run that breaks an expectation: it removes unneeded faults, then unneeded actions, until \
      nothing more can be removed.
      """)

  @Argument(help: ArgumentHelp("The graph file.", valueName: "graph"), completion: .file())
  var path: String

  struct Subject: ParsableArguments {
    @Option(help: ArgumentHelp("Run this scenario of the file.", valueName: "name"))
    var scenario: String?

    @Option(help: .load)
    var load: String?

    @Option(help: ArgumentHelp("Add a fault, such as '{crash: pay, after: work}'. Repeatable.", valueName: "fault"))
    var fault: [String] = []

    @OptionGroup var requests: RequestOptions

    @Option(help: ForcedChoices.help, transform: ForcedChoices.argument)
    var choose: ForcedChoices = .none
  }

  struct Presentation: ParsableArguments {
    @Option(help: ArgumentHelp("Save the run, to be replayed exactly.", valueName: "file"), completion: .file())
    var save: String?

    @Flag(help: "Print and save a minimal run that breaks the same expectations.")
    var shrink = false

    @Flag(help: "Print load metrics instead of the trace. The default above 1,000 triggers.")
    var summary = false

    @Flag(name: [.customShort("v"), .customLong("verbose"), .long], help: "Print the trace, however long it is.")
    var story = false
  }

  @OptionGroup(title: "What to run") var subject: Subject
  @OptionGroup(title: "What to run") var changes: ChangeOptions
  @OptionGroup(title: "What to run") var engine: EngineOptions
  @OptionGroup(title: "What fails") var verdict: VerdictOptions
  @OptionGroup(title: "Output") var result: Presentation
  @OptionGroup(title: "Output") var output: OutputOptions

  func validate() throws {
    if result.summary, result.story { throw ValidationError("`--summary` and `--story` exclude each other.") }
    if !changes.asked.isEmpty, result.save != nil || result.shrink {
      throw ValidationError("`--with` cannot be used with `--save` or `--shrink`: make the edit in the file.")
    }
  }

  func run() throws {
    var files = TakenFiles(reading: [path])
    let delivery = try Delivery(output, isVerbose: result.story, sparing: &files)
    let saving = try SavedRuns(file: result.save, sparing: &files)
    let graph = try graphReport(saving)
    Notes(isSilent: output.quiet).tell(graph)
    let report = Report(
      command: .run, seed: engine.seed, logs: engine.logs, failOn: verdict.failOn,
      isComplete: Interruption.signal == nil, graphs: [graph])
    try delivery.deliver(report)
    try verdict.conclude(report)
  }

  private func graphReport(_ saving: SavedRuns) throws -> GraphReport {
    switch GraphInput.read(.file(path: path)) {
    case .unreadable(let report):
      return report
    case .text(let bytes, let file):
      let loaded = try changes.applied(to: GraphInput.load(bytes, file: file, from: .file(path: path)))
      guard let graph = loaded.graph else { return Lab.report(on: loaded) }
      switch Lab.plan(
        loaded, scenario: subject.scenario, load: subject.load, faults: subject.fault, choices: subject.choose,
        as: "--fault")
      {
      case .plan(var plan):
        plan = try plan.applying(subject.requests, in: graph)
        if !changes.asked.isEmpty { plan.dropDeclarations() }
        var report = try graphReport(of: plan, on: loaded, saving)
        if output.format == .text, let run = report.scenarios.first {
          report.scenarios[0].progress = run.progress.describingRows(in: graph)
        }
        // The formats of other tools list only what fails.
        let hasFailed = report.scenarios.contains { !$0.passed }
        if output.format == .text ? !output.verdictOnly : output.format != .json && hasFailed {
          Lab.advise(onRun: &report, of: loaded, plan, engine.run) { pace }
        }
        return report
      case .mistakes(let mistakes):
        var report = Lab.report(on: loaded)
        report.diagnostics += mistakes
        return report
      case .unknownScenario(let known):
        throw RunRequest.unknownScenario(subject.scenario ?? "", among: known)
      }
    }
  }

  private func graphReport(of plan: RunPlan, on loaded: LoadedGraph, _ saving: SavedRuns) throws -> GraphReport {
    if result.shrink, let report = try shrunk(plan, of: loaded, saving) { return report }
    let line = ProgressLine(isSilent: output.quiet || plan.isReadable)
    defer { line.erase() }
    try saving.save(plan, of: loaded, engine.run, progress: line)
    return Lab.run(loaded, plan, engine.run, isTold: isTold(plan, loaded)) { status in
      line.update("running: \(thousands(status.states)) steps")
      return pace
    }
  }

  /// Markdown needs the trace to show a race.
  private func isTold(_ plan: RunPlan, _ loaded: LoadedGraph) -> Bool {
    let hasRoom =
      output.format == .text && !output.verdictOnly || output.format == .markdown && loaded.graph?.hasRows == true
    return hasRoom && (result.story || plan.isReadable && !result.summary)
  }

  private var pace: Pace { Interruption.signal == nil ? .goOn : .stop }

  /// Nil where there is nothing to shrink to: then the whole run is told.
  private func shrunk(_ plan: RunPlan, of loaded: LoadedGraph, _ saving: SavedRuns) throws(CommandFailure)
    -> GraphReport?
  {
    guard let shrinking = Lab.shrink(loaded, plan, engine.run, isTold: isTold(plan, loaded), pace: { pace }) else {
      if Interruption.signal == nil { note("this run breaks no expectation; there is nothing to shrink") }
      return nil
    }
    try saving.save(shrinking.run)
    let (before, after) = (shrinking.before, shrinking.run.actions.count)
    note(shrinking.refusal.map { "not shrunk: \($0)" } ?? "shrunk from \(before) actions to \(after)")
    return shrinking.report
  }

  private func note(_ words: String) {
    if !output.quiet { Console.message("note: \(words)") }
  }
}

public import ArgumentParser
import Checking
import CouplingRuns
public import DesignDiff
import LabEngine
import ProgressGraph
import Reporting
import Results
import Searching

/// What changed between two versions of a design.
struct DiffCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Show what a change to a design fixes and breaks, and rate each edit.",
    discussion: """
      EXAMPLES:
        headway diff checkout.yaml checkout-next.yaml
        git show main:checkout.yaml >before.yaml && headway diff before.yaml checkout.yaml --fail-on risky

      Exit code 1: a change is at least as severe as --fail-on. Both versions are checked, and each \
      failure that changes is gone, better, different (risky) or worse (breaking). A rename is no change.
      A shorter outage limit is not breaking; `rides_out` makes `check` hold one.
      Weaker expectations (`expect`, `workflow`, `budgets`, `allow`, `scenarios`) count as risky.
      """)

  @Argument(help: ArgumentHelp("The old version of the graph file.", valueName: "old"), completion: .file())
  var old: String

  @Argument(help: ArgumentHelp("The new version of the graph file.", valueName: "new"), completion: .file())
  var new: String

  @Option(help: ArgumentHelp("The lowest severity that fails the command.", valueName: "breaking|risky|safe"))
  var failOn: DesignChange.Weight = .breaking

  @Flag(help: "Exit with 0 regardless of the changes.")
  var exitZero = false

  @Option(
    help: ArgumentHelp("Stop checking the two versions at this limit. (default: 10s)", valueName: "duration|states"),
    transform: SearchBudget.argument)
  var budget = SearchBudget.milliseconds(10_000)

  @Flag(name: .shortAndLong, help: "List every change and consequence, with its reason and the rule behind it.")
  var verbose = false

  @OptionGroup var depth: DepthOption
  @OptionGroup var output: DataOptions

  func run() throws {
    _ = try ConfigFiles.ofProject.get()
    // Both limits start now and the versions are checked side by side, so that all work counts against one time.
    let limits = [WorkLimit(budget), WorkLimit(budget)]
    var files = TakenFiles(reading: [old, new])
    let delivery = try Delivery(to: output.place, sparing: &files)
    let (before, after) = (try load(old), try load(new))
    guard var report = Lab.diff(from: before, to: after) else { throw CommandFailure.verdict(2) }
    let designs = [before, after]
    let line = ProgressLine(isSilent: output.place.quiet)
    // Runs can show a difference that no rated edit names.
    let isSame = report.changes.isEmpty && before.graph == after.graph
    let studies = designs.indices.map { isSame ? nil : Self.study(designs[$0], limits[$0], line) }
    let crew = Workers(jobs: max(2, Workers.processors))
    let outages = crew.map(2) { studies[$0]?.finish(crew: crew).limits }
    let checks = crew.map(2) { [depth = depth.chosen ?? .full] in
      isSame ? nil : Self.check(designs[$0], after: studies[$0], depth, crew: crew, limits[$0], line)
    }
    line.erase()
    if let old = checks[0], let new = checks[1] {
      report.addFailures(from: (before, old), to: (after, new), RunOptions(), pace: limits[0].paceOfTraces)
    }
    switch output.format {
    case .text:
      let versions = designs.indices.map { DiffText.Version(designs[$0], check: checks[$0], limits: outages[$0]) }
      try delivery.deliver(
        DiffText.bytes(of: report, from: versions[0], to: versions[1], isVerbose: verbose, style: delivery.style))
    case .json: try delivery.deliver(DiffJSON.bytes(of: report, from: outages[0], to: outages[1]))
    }
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    let worst = report.changes.map(\.change.weight).min()
    if !exitZero, let worst, worst <= failOn { throw CommandFailure.verdict(1) }
  }

  private static func study(_ loaded: LoadedGraph, _ limit: WorkLimit, _ line: ProgressLine) -> PendingStudy? {
    PendingStudy(of: loaded, CheckOptions()) { [file = Notes.oneLine(loaded.file)] _ in
      line.update("\(file): measuring outage limits")
      return limit.allowsMore() ? .goOn : .stop
    }
  }

  private static func check(
    _ loaded: LoadedGraph, after study: PendingStudy?, _ depth: SearchDepth, crew: Workers, _ limit: WorkLimit,
    _ line: ProgressLine
  ) -> GraphReport {
    var options = CheckOptions()
    options.isTraced = false
    options.depth = depth
    options.notesWays = true
    options.isFinal = true
    let file = Notes.oneLine(loaded.file)
    var part = Lab.partWithoutStudy(of: loaded, options, crew: crew) { progress in
      line.update("checking \(file): \(progress.words)")
      return limit.pace(at: progress)
    }
    part.add(study, of: loaded, options, crew: crew)
    return Lab.join([part], of: loaded, options)
  }

  private func load(_ path: String) throws(CommandFailure) -> LoadedGraph {
    let names = FileNames([.file(path: old), .file(path: new)])
    return try RunRequest(graph: path, RunOptions(), colour: output.place.color, among: names).loaded
  }
}

extension DesignChange.Weight: ExpressibleByArgument {}

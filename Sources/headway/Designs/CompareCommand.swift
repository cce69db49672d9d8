import ArgumentParser
import Checking
import LabEngine
import Remedies
import Reporting
import Results
import Text

/// Answers which of several designs, or which kind of one connection, and at what price.
struct CompareCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "compare",
    abstract: "Compare designs of one system, or a call, a queue and an event on one edge.",
    discussion: """
      EXAMPLES:
        headway compare Graphs/checkout
        headway compare shop.yaml --edge 'shop -> pay'
        headway compare sync.yaml durable.yaml --fault '{crash: pay, after: work}'
        headway compare sync.yaml durable.yaml --scenario shipping-is-down --format markdown

      It checks each design, and prints one table of what it does and costs. --fault and --scenario print one run of \
      each design instead; a fault is skipped for a design that lacks its target. There is no pass or fail: exit code 0 \
      means that the table was printed.
      """)

  enum Format: String, OutputFormat {
    case text, json, markdown
  }

  @Argument(
    help: ArgumentHelp("Graph files, or folders with graph files below.", valueName: "graph"), completion: .file())
  var paths: [String]

  @Option(help: ArgumentHelp("Compare under this fault, in graph file syntax. Repeatable.", valueName: "fault"))
  var fault: [String] = []

  @Option(help: ArgumentHelp("Compare under the faults of the scenarios with this name.", valueName: "name"))
  var scenario: String?

  @Option(
    help: ArgumentHelp("Compare this edge of one design as a call, a queue and an event.", valueName: "from -> to"))
  var edge: String?

  @Flag(
    name: .shortAndLong,
    help: "Show all columns, and a run of each design for every scenario; with --edge, the edits and equal rows.")
  var verbose = false

  @Option(
    help: ArgumentHelp("Stop the work on one design after this time. (default: 60s)", valueName: "duration"),
    transform: SearchBudget.timeArgument)
  var budget = SearchBudget.milliseconds(60_000)
  @Option(
    help: ArgumentHelp("The output format. (default: text)", valueName: "text|json|markdown"),
    transform: Format.parse)
  var format: Format = .text

  @OptionGroup(title: "Simulation") var engine: EngineOptions
  @OptionGroup var place: PlaceOptions

  func run() throws {
    guard [scenario != nil, !fault.isEmpty, edge != nil].count(where: \.self) < 2 else {
      throw CommandFailure(message: "`--scenario`, `--fault` and `--edge` exclude each other", status: 64)
    }
    let paths = inReadingOrder(Notes(isSilent: place.quiet).designs(paths))
    var files = TakenFiles(reading: paths.map(\.path))
    let delivery = try Delivery(to: place, sparing: &files)
    let line = ProgressLine(isSilent: place.quiet)
    if let edge { return try deliverCard(for: edge, in: paths, line, to: delivery) }
    let comparison = try compare(paths, line)
    line.finish(summary(of: comparison))
    for design in comparison.designs { Notes(isSilent: place.quiet).tell(design) }
    switch format {
    case .text:
      // No report has an absolute path.
      let ways = paths.map(\.path).map { $0.hasPrefix("/") ? GraphPaths.relative(GraphPaths.place(of: $0)) : $0 }
      try delivery.deliver(
        ComparisonText.bytes(
          of: comparison, listsRuns: listsRuns, program: ProgramFile.command, paths: ways, style: delivery.style))
    case .json: try delivery.deliver(ComparisonJSON.bytes(of: comparison))
    case .markdown: try delivery.deliver(ComparisonMarkdown.bytes(of: comparison, listsRuns: listsRuns))
    }
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    if comparison.verdict != .pass { throw CommandFailure.verdict(comparison.verdict.exitCode) }
  }

  private func compare(_ paths: [GraphPaths.Resolved], _ line: ProgressLine) throws -> Comparison {
    var loaded: [LoadedGraph] = []
    var unreadable: [GraphReport] = []
    let names = FileNames(paths)
    for path in paths {
      switch GraphInput.read(path, among: names) {
      case .unreadable(let report): unreadable.append(report)
      case .text(let bytes, let file): loaded.append(GraphInput.load(bytes, file: file, from: path))
      }
    }
    guard unreadable.isEmpty else {
      let designs = unreadable + loaded.map { Lab.report(on: $0) }
      return Comparison(seed: engine.seed, logs: engine.logs, designs: designs)
    }
    let result = Lab.compare(loaded, under: faults, engine.run) { status in
      line.update("run \(status.runs + 1) of \(status.total)")
      return Interruption.signal == nil ? .goOn : .stop
    }
    switch result {
    case .comparison(var comparison):
      guard hasTable, comparison.verdict != .error else { return comparison }
      comparison.profiles = zip(loaded, paths).compactMap { profile(of: $0, at: $1, line) }
      if Interruption.signal != nil { comparison.isComplete = false }
      return comparison
    case .unknownScenario(let known): throw RunRequest.unknownScenario(scenario ?? "", among: known)
    case .mistakes(let mistakes):
      var first = loaded.first.map { Lab.report(on: $0) } ?? GraphReport(file: "", name: "")
      first.diagnostics += mistakes
      return Comparison(seed: engine.seed, logs: engine.logs, designs: [first])
    }
  }

  private func profile(of loaded: LoadedGraph, at path: GraphPaths.Resolved, _ line: ProgressLine) -> DesignProfile? {
    let limit = WorkLimit(budget)
    defer {
      if limit.hasStopped, Interruption.signal == nil { line.announce(["\(loaded.file) needs a longer --budget"]) }
    }
    return DesignProfile(
      of: loaded, CheckOptions(run: engine.run, rules: RuleArguments.ofProject),
      regressions: Regressions.runs(beside: path), crew: Workers.all
    ) {
      line.update("checking \(loaded.file)")
      return limit.allowsMore() ? .goOn : .stop
    }
  }

  /// The designs of one folder follow its README. JSON keeps the order of the paths, on which scripts may rely.
  private func inReadingOrder(_ designs: [GraphPaths.Resolved]) -> [GraphPaths.Resolved] {
    guard paths.count == 1, format != .json else { return designs }
    return FolderPage(in: paths[0]).ordered(designs) { GraphPaths.name(of: $0.path) }
  }

  private var hasTable: Bool { scenario == nil && fault.isEmpty }

  private var listsRuns: Bool { !hasTable || verbose || format == .json }

  private var faults: ComparedFaults {
    if let scenario { return .scenario(scenario) }
    return fault.isEmpty && listsRuns ? .scenarios : .faults(fault)
  }

  private func summary(of comparison: Comparison) -> String {
    let runs =
      comparison.rows.reduce(0) { $0 + $1.cells.count { $0.run != nil } }
      + comparison.profiles.reduce(0) { $0 + $1.report.runs }
    let end = comparison.isComplete ? "" : ", stopped before the end"
    return "compared \(counted(comparison.designs.count, "design")): \(runs) runs\(end)"
  }
}

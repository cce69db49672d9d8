import ArgumentParser
import Checking
import LabEngine
import Reporting
import Results

/// Several designs of one system under the same faults, side by side.
struct CompareCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "compare",
    abstract: "Run several designs of one system under the same faults, side by side.",
    discussion: """
      EXAMPLES:
        headway compare Graphs/checkout
        headway compare sync.yaml durable.yaml --fault '{crash: pay, after: work}'
        headway compare sync.yaml durable.yaml --scenario shipping-is-down --format markdown

      Without --fault and --scenario, it uses the faults of all scenarios of all designs. A fault is skipped for a \
      design that lacks its target. There is no pass or fail: exit code 0 means that the table is complete.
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
    help: ArgumentHelp("The output format. (default: text)", valueName: "text|json|markdown"),
    transform: Format.parse)
  var format: Format = .text

  @OptionGroup(title: "Simulation") var engine: EngineOptions
  @OptionGroup var place: PlaceOptions

  func run() throws {
    if scenario != nil, !fault.isEmpty {
      throw CommandFailure(message: "`--scenario` and `--fault` exclude each other", status: 64)
    }
    let paths = Notes(isSilent: place.quiet).designs(paths)
    var files = TakenFiles(reading: paths.map(\.path))
    let delivery = try Delivery(to: place, sparing: &files)
    let line = ProgressLine(isSilent: place.quiet)
    let comparison = try compare(paths, line)
    line.finish(summary(of: comparison))
    for design in comparison.designs { Notes(isSilent: place.quiet).tell(design) }
    switch format {
    case .text: try delivery.deliver(ComparisonText.bytes(of: comparison, style: delivery.style))
    case .json: try delivery.deliver(ComparisonJSON.bytes(of: comparison))
    case .markdown: try delivery.deliver(ComparisonMarkdown.bytes(of: comparison))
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
      case .text(let bytes, let file): loaded.append(path.load(bytes, file: file))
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
    case .comparison(let comparison): return comparison
    case .unknownScenario(let known): throw RunRequest.unknownScenario(scenario ?? "", among: known)
    case .mistakes(let mistakes):
      var first = loaded.first.map { Lab.report(on: $0) } ?? GraphReport(file: "", name: "")
      first.diagnostics += mistakes
      return Comparison(seed: engine.seed, logs: engine.logs, designs: [first])
    }
  }

  private var faults: ComparedFaults {
    if let scenario { return .scenario(scenario) }
    return fault.isEmpty ? .scenarios : .faults(fault)
  }

  private func summary(of comparison: Comparison) -> String {
    let runs = comparison.rows.reduce(0) { $0 + $1.cells.count { $0.run != nil } }
    let end = comparison.isComplete ? "" : ", stopped before the end"
    return "compared \(comparison.designs.count) designs: \(runs) runs\(end)"
  }
}

import ArgumentParser
import Checking
import LabEngine
import LogBench
import Remedies
import Reporting
import Results
import Tracing

/// A saved run, executed again and compared.
struct ReplayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "replay",
    abstract: "Execute a saved run again, exactly, and compare its states.",
    discussion: """
      EXAMPLES:
        headway run checkout.yaml --fault '{crash: pay, after: work}' --save crash.json
        headway replay crash.json
        headway replay hw1.…                 a run shared as a token (`headway export --format token`)

      A saved run is self-contained. Exit code 0: the run is identical; 1: it differs, and the report says where. If a \
      run saved by another version diverges, it is rebuilt from its faults, and 0 means the same outcome.
      """)

  @Argument(help: ArgumentHelp("The saved run, or a token.", valueName: "run"), completion: .file())
  var path: String

  @OptionGroup(title: "What fails") var verdict: VerdictOptions
  @OptionGroup(title: "Output") var output: OutputOptions

  func run() throws {
    var files = TakenFiles(reading: [path])
    let delivery = try Delivery(output, sparing: &files)
    switch try SavedRuns.content(path) {
    case .graph(let run): try replay(run, delivery)
    case .log(let run): try replay(run, delivery)
    }
  }

  private func replay(_ run: RunFile, _ delivery: Delivery) throws {
    let pace: () -> Pace = { Interruption.signal == nil ? .goOn : .stop }
    var graph = Lab.reproduce(run, pace: pace)
    Self.withholdDesignLines(in: &graph)
    if output.format == .text, !output.verdictOnly { Lab.advise(onReplay: &graph, of: run, pace: pace) }
    Notes(isSilent: output.quiet).tell(graph)
    let report = Report(
      command: .replay, seed: run.seed, logs: run.logs, failOn: verdict.failOn,
      isComplete: Interruption.signal == nil, graphs: [graph])
    try delivery.deliver(report)
    try verdict.conclude(report)
  }

  /// A saved run does not record whether git ignores its design, so only its faults may be quoted.
  private static func withholdDesignLines(in graph: inout GraphReport) {
    for (index, diagnostic) in graph.diagnostics.enumerated() where diagnostic.span.file != "faults" {
      graph.diagnostics[index].span.text = ""
      for other in diagnostic.related.indices { graph.diagnostics[index].related[other].span.text = "" }
    }
    for index in graph.scenarios.indices {
      graph.scenarios[index].span?.text = ""
      graph.scenarios[index].overloadSpan?.text = ""
    }
  }

  /// A violation of one log.
  private func replay(_ run: BenchRunFile, _ delivery: Delivery) throws {
    let report = BenchReplayReport(run: run, replay: try LogRequest.replay(run, from: path))
    switch output.format {
    case .text:
      let text = report.text(style: delivery.style)
      let lastLine = text.dropLast().lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
      try delivery.deliver(output.verdictOnly && report.difference == nil ? Array(text[lastLine...]) : text)
    case .json: try delivery.deliver(report.json())
    case .sarif, .junit, .github, .gitlab, .markdown, .concise:
      throw CommandFailure(message: "a run of `headway log` supports only the formats `text` and `json`", status: 64)
    }
    if report.difference != nil, !verdict.exitZero { throw CommandFailure.verdict(1) }
  }
}

public import ArgumentParser
public import Interchange
import LabEngine
import Reporting
import Results

/// A design or a run in the language of another program.
struct ExportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "export",
    abstract: "Export a design or a run in another tool's format.",
    discussion: """
      EXAMPLES:
        headway export checkout.yaml --format mermaid
        headway export checkout.yaml --format svg -o checkout.svg
        headway export checkout.yaml --format dot | dot -Tpng -o checkout.png
        headway export checkout.yaml --fault '{crash: pay, after: work}' --format mermaid
        headway export runs/checkout-DUP.json --format trace -o trace.json  # for ui.perfetto.dev
        headway export checkout.yaml --scenario payment-dies --format token
        headway export checkout.yaml --scenario payment-dies --format otlp -o spans.jsonl

      A graph file alone exports the design. With --scenario, --fault or --calm, or from a saved run, it exports the \
      run: a sequence diagram, a causal graph or a trace. `trace`, `itf` and `otlp` always export a run. A token \
      contains a whole run, which `headway replay TOKEN` replays.
      """)

  @Argument(
    help: ArgumentHelp("A graph file, or a saved run (*.json or a token).", valueName: "graph|run"), completion: .file()
  )
  var path: String

  @Option(
    name: [.customLong("format"), .long],
    help: ArgumentHelp("The format to write.", valueName: "mermaid|dot|svg|text|trace|itf|otlp|json|token"))
  var to: ExportFormat

  @Option(help: ArgumentHelp("Export the run of this scenario.", valueName: "name"))
  var scenario: String?

  @Option(
    help: ArgumentHelp("Export the run with this fault, in graph file syntax. Repeatable.", valueName: "fault")
  )
  var fault: [String] = []

  @OptionGroup var requests: RequestOptions

  @Flag(help: "Export the run without any fault.")
  var calm = false

  @Option(
    help: ArgumentHelp(
      "For otlp: how a consumer's span is tied to the producer's. (default: parent)",
      valueName: "parent|links|ids|library"))
  var spanStyle: SpanStyle?

  @OptionGroup var engine: EngineOptions

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the result to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  func run() throws {
    let isSaved = SavedRuns.isSaved(path)
    guard !isSaved || scenario == nil && fault.isEmpty && requests.isEmpty && !calm else {
      throw CommandFailure(message: "a saved run already has its scenario and faults", status: 64)
    }
    guard spanStyle == nil || to == .otlp else {
      throw CommandFailure(message: "--span-style needs --format otlp", status: 64)
    }
    var files = TakenFiles(reading: [path])
    let delivery = try Delivery(to: output, sparing: &files)
    if to == .token, isSaved { return try delivery.deliver(token(of: SavedRuns.bytesToShare(path))) }
    let request =
      isSaved
      ? try RunRequest(saved: path, colour: .auto)
      : try RunRequest(graph: path, scenario: scenario, requests: requests, faults: fault, engine.run, colour: .auto)
    if to == .token { return try delivery.deliver(token(of: saved(request))) }
    if to == .otlp { return try delivery.deliver(spans(of: request)) }
    let isRun = isSaved || scenario != nil || !fault.isEmpty || !requests.isEmpty || calm || to.isOfRuns
    guard let graph = request.loaded.graph,
      let bytes = isRun
        ? try to.bytes(of: RunRecord(request.session(of: path), seed: request.options.seed)) : to.bytes(of: graph)
    else { throw CommandFailure.cannot("'\(path)' cannot be exported") }
    try delivery.deliver(bytes)
  }

  /// A session would cut a large load short, so only a saved run, which may have been made by hand, goes through one.
  private func spans(of request: RunRequest) throws(CommandFailure) -> [UInt8] {
    let style = spanStyle ?? .parent
    if request.isSavedRun {
      return OTLPExport.bytes(of: RunRecord(try request.session(of: path), seed: request.options.seed), style: style)
    }
    let bytes = OTLPExport.bytes(of: request.loaded, request.plan, request.options, style: style) {
      Interruption.signal == nil ? .goOn : .stop
    }
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    return bytes
  }

  private func saved(_ request: RunRequest) throws(CommandFailure) -> [UInt8] {
    guard let run = SavedRuns.record(request.plan, of: request.loaded, request.options) else {
      throw CommandFailure.verdict(128 + (Interruption.signal ?? 0))
    }
    return RunFileJSON.bytes(of: run)
  }

  private func token(of run: [UInt8]) throws(CommandFailure) -> [UInt8] {
    guard let token = RunToken.text(of: run) else {
      throw CommandFailure.cannot(
        "this run is too long for a token of \(RunToken.limit) characters; use `headway run --save FILE`")
    }
    return Array((token + "\n").utf8)
  }
}

extension ExportFormat: ExpressibleByArgument {}
extension SpanStyle: ExpressibleByArgument {}

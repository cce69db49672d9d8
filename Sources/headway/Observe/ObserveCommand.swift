import ArgumentParser
import Checking
import LabEngine
import Observing
import Remedies
import Reporting
import Results
import SpanChecking
import Spans

/// Holds the recorded spans of a running system against its design.
struct ObserveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "observe",
    abstract: "Compare recorded traces with a design, and report the anomalies that really happened.",
    discussion: """
      EXAMPLES:
        headway observe shop.yaml spans/               OTLP, Jaeger, Zipkin or Tempo
        headway observe shop.yaml spans/ --complete    after a test: also lost work
        headway observe shop.yaml spans/ --apply       write the measured numbers
        headway observe shop.yaml spans/ --save runs   a run of each finding, for `lab`
        zstd -dc spans.jsonl.zst | headway observe shop.yaml -
      Exit code 0: nothing seen contradicts the design; 1: findings; 2: a file cannot be read; 3: the spans do not \
      show enough.
      """)

  @Argument(help: ArgumentHelp("The design.", valueName: "graph"), completion: .file())
  var path: String

  @Argument(
    help: ArgumentHelp("Files of spans, folders of them, or `-` for stdin.", valueName: "spans"), completion: .file())
  var inputs: [String]

  @Flag(help: "Promise that nothing was sampled and every exporter was flushed, so that a missing span is a finding.")
  var complete = false

  @Option(help: ArgumentHelp("Report only on the request of this trace.", valueName: "id"), transform: Self.parseTrace)
  var trace: TraceID?

  @Option(
    help: ArgumentHelp("Save a run that fits an example of each finding in this folder.", valueName: "folder"),
    completion: .directory)
  var save: String?

  @Flag(help: "Write the measured latencies, failure rates and load into the design.")
  var apply = false

  @Option(
    help: ArgumentHelp(
      "Stop after this time or this many spans. Spare time goes to matching runs with two faults.",
      valueName: "duration|spans"),
    transform: SearchBudget.argument)
  var budget: SearchBudget?

  @OptionGroup(title: "What fails") var verdict: VerdictOptions
  @OptionGroup(title: "What fails") var rules: RuleArguments
  @OptionGroup(title: "What fails") var baseline: BaselineArguments
  @OptionGroup(title: "Output") var detail: VerboseOption
  @OptionGroup(title: "Output") var output: OutputOptions
  @OptionGroup(title: "Runs that fit") var engine: EngineOptions

  func validate() throws {
    if apply, trace != nil { throw ValidationError("`--apply` and `--trace` exclude each other.") }
  }

  func run() throws {
    try rules.refuseMistakes()
    let spans = try SpanFiles(inputs)
    var files = TakenFiles(reading: [path] + spans.paths + baseline.inputs)
    let delivery = try Delivery(output, isVerbose: detail.verbose, sparing: &files)
    let desk = try baseline.open(for: [path], rules.options, sparing: &files)
    var saving = try SavedRuns(folder: save, sparing: files)
    let limit = WorkLimit(budget)
    var report = Report(command: .observe, seed: engine.seed, logs: engine.logs, failOn: verdict.failOn)
    var edit: DesignEdit?
    switch GraphInput.read(.file(path: path)) {
    case .unreadable(let unreadable): report.graphs = [unreadable]
    case .text(let bytes, let file):
      let observed = try observe(spans, of: GraphInput.load(bytes, file: file, from: .file(path: path)), limit, &saving)
      (report.graphs, edit) = ([observed.report], observed.edit)
    }
    (report.isComplete, report.rulesOff) = (!limit.hasStopped, rules.off)
    var trouble = desk.settle(&report) ?? saving.trouble
    if apply, report.isComplete, report.verdict != .error, Interruption.signal == nil {
      trouble = write(edit, noting: &report) ?? trouble
    }
    try delivery.deliver(report)
    if Interruption.signal == nil, let trouble { throw trouble }
    try verdict.conclude(report)
  }

  private func observe(
    _ spans: SpanFiles, of loaded: LoadedGraph, _ limit: WorkLimit, _ saving: inout SavedRuns
  ) throws(CommandFailure) -> (report: GraphReport, edit: DesignEdit?) {
    let (spill, line) = (SpillFile(), ProgressLine(isSilent: output.quiet))
    defer { line.erase() }
    var options = SpanAnalysis.Options(store: spill)
    (options.isComplete, options.focus) = (complete, trace)
    var unjudged = Lab.report(on: loaded)
    guard let analysis = Lab.analysis(of: loaded, options) else { return (unjudged, nil) }
    let problems = spans.read(into: analysis) { count in
      line.update("reading: \(thousands(count)) spans")
      return spill.failure == nil && limit.allowsMore(with: count)
    }
    unjudged.diagnostics += problems
    if problems.last?.severity == .error { return (unjudged, nil) }
    let isWhole = problems.isEmpty && !limit.hasStopped
    var observed = Lab.observe(analysis, of: loaded, files: spans.names, isWhole: isWhole, rules.options) {
      line.update(
        "judging: \(thousands(analysis.tally.spanCount)) spans, \(thousands(analysis.tally.triggerCount)) triggers")
      guard spill.failure == nil else { return .stop }
      // What was read within the budget is judged to its end, or there would be no result at all.
      return Interruption.signal == nil || limit.allowsMore() ? .goOn : .stop
    }
    observed.addFits(isForAll: save != nil, engine.run, triesPairs: budget != nil) {
      line.update("searching for runs that fit")
      return limit.paceOfHelp()
    } save: { run, name in
      saving.save(run, named: name)
    }
    if let failure = spill.failure { throw failure }
    if let trace, analysis.tally.focusTraces.isEmpty, !limit.hasStopped {
      throw .cannot("no span has the trace id \(trace.text)")
    }
    let edit = DesignEdit(writing: &observed.measured, into: loaded)
    observed.report.diagnostics += problems
    observed.report.spans?.measured = observed.measured.map(\.report)
    observed.report.spans?.patch = edit?.patch
    return (observed.report, edit)
  }

  private func write(_ edit: DesignEdit?, noting report: inout Report) -> CommandFailure? {
    guard let edit else {
      let isEmpty = report.graphs[0].spans?.measured.isEmpty ?? true
      let reason = isEmpty ? "a value needs 30 attempts" : "no measured value changes the design"
      if !output.quiet { Console.message("note: nothing was written: \(reason)") }
      return nil
    }
    do { try edit.write(beside: path) } catch { return error }
    SharedFileUsers.noteUnchecked(after: edit.patch, of: path)
    report.graphs[0].spans?.isApplied = true
    return nil
  }

  @Sendable private static func parseTrace(_ text: String) throws -> TraceID {
    guard let id = TraceID(hexadecimal: text) else { throw ValidationError("Expected up to 32 hexadecimal digits.") }
    return id
  }
}

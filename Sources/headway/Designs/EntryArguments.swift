import ArgumentParser
import Checking
import DesignRules
import LabEngine
import Primitives
import Reporting
import Results

/// The options of `headway fix` that choose one entry of a check, and that check.
struct EntryArguments: ParsableArguments {
  /// A design's check as `headway check` makes it, so that its entries have the same numbers.
  struct Check {
    @Boxed var report: GraphReport
    let options: CheckOptions
    let failOn: Severity
  }

  @Option(
    help: ArgumentHelp(
      "Fix only this entry of `headway check`, given by its number or its place.", valueName: "n|file:line"),
    transform: Self.parseSelector)
  var entry: EntrySelector?

  @Option(
    help: ArgumentHelp(
      "The depth of that check. (default: as for `check`, which stops early if the design fails)",
      valueName: "faults|full"))
  var depth: SearchDepth?

  @Option(help: ArgumentHelp("The baseline of that check.", valueName: "file"), completion: .file())
  var baseline: String?

  @Option(
    help: ArgumentHelp(
      "Take that check and its options from the output of `check --shard`, instead of repeating it. Repeatable.",
      valueName: "part"), completion: .file())
  var from: [String] = []

  func validate() throws {
    if entry == nil, depth != nil || baseline != nil || !from.isEmpty {
      throw ValidationError("`--depth`, `--baseline` and `--from` describe the check of an `--entry`.")
    }
  }

  var inputs: [String] { from + (baseline.map { [$0] } ?? []) }

  /// Repeats these options in a command.
  var words: [String] {
    let named = [("--entry", entry?.text), ("--depth", depth?.rawValue), ("--baseline", baseline.map(pathArgument))]
    return named.flatMap { name, value in value.map { [name, $0] } ?? [] }
      + from.flatMap { ["--from", pathArgument($0)] }
  }

  /// Only a signal stops it: a check that a budget has cut would have other entries.
  func check(
    _ loaded: LoadedGraph, at path: String, _ run: RunOptions, _ rules: RuleArguments, failOn: Severity, crew: Workers,
    _ line: ProgressLine
  ) throws -> Check {
    let limit = WorkLimit(nil)
    var (check, known) =
      try from.isEmpty
      ? searched(loaded, at: path, run, rules, failOn: failOn, crew: crew, limit, line) : stored(for: path)
    known?.markKnown(in: &check.report)
    check.report.tryDefaultsAfterPass(of: loaded, check.options, known: known, crew: crew, pace: limit.paceOfHelp)
    check.report.addBlames(of: loaded, check.options.run, pace: limit.paceOfHelp)
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    var whole = Report(
      command: .check, seed: check.options.run.seed, logs: check.options.run.logs, failOn: check.failOn,
      graphs: [check.report])
    known?.apply(to: &whole)
    check.report = whole.graphs[0]
    return check
  }

  private func searched(
    _ loaded: LoadedGraph, at path: String, _ run: RunOptions, _ rules: RuleArguments, failOn: Severity, crew: Workers,
    _ limit: WorkLimit, _ line: ProgressLine
  ) throws -> (Check, Baseline?) {
    let chosen = depth ?? DepthOption.ofProject
    var options = CheckOptions(run: run, rules: rules.options)
    (options.depth, options.notesWays) = (chosen ?? .full, baseline != nil)
    (options.isFinal, options.offersTolerances, options.isTraced) = (true, true, loaded.isImported)
    let asked = Baseline.Options(rules: rules.regradings.map(\.text), check: options)
    let known = try BaselineArguments.read(baseline, for: [path], rules.options, options: asked)
    let report = Lab.check(
      loaded, options, regressions: Regressions.runs(beside: .file(path: path)), crew: crew,
      earlyStop: chosen == nil ? EarlyStop { known?.markKnown(in: &$0) } : nil
    ) { [file = loaded.file] status in
      line.update(status.words, about: file)
      return limit.pace(at: status)
    }
    return (Check(report: report, options: options, failOn: failOn), known)
  }

  private func stored(for path: String) throws -> (Check, Baseline?) {
    let parts = try PartSet.read(from)
    guard case .text(let bytes, _) = GraphInput.read(.file(path: path), among: FileNames()),
      let (report, _) = try PartSet.explainingFailures(of: { try parts.position(ofText: bytes).flatMap(parts.design) })
    else {
      throw CommandFailure.cannot(
        "'\(from[0])' has no check of '\(path)' as it is now, or that is no graph file; leave out `--from`")
    }
    var options = parts.order.options
    guard options.faults > 0 else {
      throw CommandFailure.cannot(
        "the check in '\(from[0])' tried no faults, so it can verify no edit; leave out `--from`")
    }
    (options.rules, options.isFinal) = (parts.rules, true)
    return (Check(report: report, options: options, failOn: parts.order.failOn), parts.order.baseline)
  }

  @Sendable private static func parseSelector(_ text: String) throws -> EntrySelector {
    guard let selector = EntrySelector(text) else {
      throw ValidationError("A number such as `3`, or a place such as `shop.yaml:46` or `:46`.")
    }
    return selector
  }
}

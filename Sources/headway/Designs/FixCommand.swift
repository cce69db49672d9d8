import ArgumentParser
import Checking
import Glibc
import LabEngine
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Synchronization
import Text

/// `headway fix`: searches for edits that make a design pass its check.
struct FixCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fix",
    abstract: "Find the edits that make a design pass under every single fault.",
    discussion: """
      EXAMPLES:
        headway fix shop.yaml
        headway fix shop.yaml --explain                what each remedy does to coupling
        headway fix shop.yaml --apply 1                writes the first, keeping comments and style
        headway fix shop.yaml --interactive            asks about each part of the first
        headway fix shop.yaml --entry 3                only the third entry of `headway check`
        headway fix shop.yaml --entry shop.yaml:46     only the entry at that line
        headway fix template.yaml --fail-on warning    edits headway.yaml, and says what to deploy

      Each remedy has passed `headway check`, and needs each of its changes to pass, or to add no harm. If there \
      is none, the best partial remedy is shown with the problems that it leaves. Nothing is written without --apply \
      or --interactive. Exit code 0: the design passes its check, or a complete remedy was found. 1: none was found. \
      3: the check of the original design did not finish.

      With --entry, the other entries may stay, but the edit must add no error and make no failure worse. Without \
      such an edit, the report has the pattern to apply. Give the same options as to `check`, to get the same numbers. \
      --budget begins after that check. Exit code 0: a verified edit ends the entry. 1: none does.
      """)

  @Argument(help: ArgumentHelp("The graph file, or an infrastructure file.", valueName: "graph"), completion: .file())
  var path: String

  @Option(help: ArgumentHelp("Write this remedy to the file.", valueName: "n"), transform: WholeNumber.within(1...3))
  var apply: Int?

  @Flag(help: "Ask about each part of the first remedy, or of the one that --apply names, and write those accepted.")
  var interactive = false

  @Flag(help: "Show each remedy's coupling: which nodes wait, must be up together, retry or lag.")
  var explain = false

  @Option(
    help: ArgumentHelp(
      "Stop after this time or run count, with the best edits so far. (default: 60s)", valueName: "duration|runs"),
    transform: Self.parseBudget)
  var budget = SearchBudget.milliseconds(60_000)

  @Option(help: ArgumentHelp("The lowest severity to fix.", valueName: "error|warning"))
  var failOn: Severity = .error

  @Option(
    help: ArgumentHelp("The number of parallel checks. (default: one per processor)", valueName: "n"),
    transform: WholeNumber.within(1...256))
  var jobs: Int?

  @OptionGroup(title: "One entry") var one: EntryArguments
  @OptionGroup(title: "Simulation") var engine: EngineOptions
  @OptionGroup(title: "Rules") var rules: RuleArguments
  @OptionGroup(title: "Output") var output: DataOptions

  func validate() throws {
    if interactive, output.format == .json || output.place.output != nil {
      throw ValidationError("`--interactive` asks on the terminal, and takes no `--format json` or `--output`.")
    }
    if interactive, one.entry != nil {
      throw ValidationError("The edits against an `--entry` belong together; write them with `--apply 1`.")
    }
    let hasOwnCheck = one.depth != nil || one.baseline != nil || failOn != .error || !rules.rule.isEmpty
    if !one.from.isEmpty, hasOwnCheck || engine.run != RunOptions() {
      throw ValidationError("`--from` takes the options of the check from its parts.")
    }
  }

  func run() throws {
    try rules.refuseMistakes()
    var files = TakenFiles(reading: [path, GraphPaths.folder(of: path) + Lab.overlayName] + one.inputs)
    let delivery = try Delivery(to: output.place, sparing: &files)
    let loaded = try RunRequest(graph: path, engine.run, colour: output.place.color).loaded
    Phase.fix.enter()
    let plan = try one.entry.map { try search(loaded, for: $0) } ?? search(loaded)
    Phase.printCounts()
    guard plan.verdict != .error else {
      throw CommandFailure.cannot("'\(path)' cannot be checked; `headway check \(quotedPath(path))` says why")
    }
    if plan.offers.first?.patch.isNewFile == true { try Fix.refuseForeignOverlay(beside: path) }
    if interactive, plan.offers.indices.contains((apply ?? 1) - 1), Interruption.signal == nil {
      let dialog = InteractiveFix(path: path, loaded: loaded, crew: crew, style: delivery.style)
      return try dialog.run(remedy: (apply ?? 1) - 1, of: plan)
    }
    let chosen = apply.flatMap { plan.offers.indices.contains($0 - 1) && Interruption.signal == nil ? $0 - 1 : nil }
    // The first is always the best that was tried, and the report shows what was written.
    if let chosen, chosen > 0, !plan.untried.isEmpty, case .milliseconds = budget {
      throw CommandFailure.cannot(
        "the time ran out, so the numbers may not be those that you saw; repeat it with `--budget \(plan.runs + 1)`")
    }
    if let chosen {
      try plan.offers[chosen].write(beside: path)
      SharedFileUsers.noteUnchecked(after: plan.offers[chosen].patch, of: path)
    }
    let linted = Lab.lint(loaded, plan.request.rules)
    try delivery.deliver(
      output.format == .json
        ? FixJSON.bytes(of: plan, linted: linted, applied: chosen)
        : FixText.bytes(
          of: plan, linted: linted, command: command(for: plan), budget: endedBudget, applied: chosen,
          explains: explain,
          style: delivery.style))
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    if output.format == .json, !output.place.quiet, let words = plan.stopWords(budget: endedBudget) {
      Console.message("note: " + words)
    }
    if let apply, chosen == nil, !plan.offers.isEmpty {
      throw CommandFailure(message: "there is no remedy \(apply), so nothing was written", status: 64)
    }
    if plan.outcome != .pass { throw CommandFailure.verdict(plan.outcome.exitCode) }
  }

  private var crew: Workers { Workers(jobs: jobs ?? Workers.processors) }

  private var previewStyle: TextStyle { Console.style(of: STDERR_FILENO, colour: output.place.color) }

  private func summary(of plan: FixPlan) -> String {
    "tried \(counted(plan.drafts, "design")) in \(counted(plan.runs, "run"))"
  }

  private func search(_ loaded: LoadedGraph) -> FixPlan {
    var request = FixRequest(run: engine.run, rules: rules.options)
    (request.failOn, request.savedRuns) = (failOn, Regressions.runs(beside: .file(path: path)))
    let (line, limit) = (ProgressLine(isSilent: output.place.quiet), WorkLimit(budget))
    let found = Atomic(0)
    // A job reports the total from when it was queued.
    let mostRuns = Atomic(0)
    let pace: @Sendable (Int) -> Pace = { runs in
      let (shown, count) = (mostRuns.max(runs, ordering: .relaxed).newValue, found.load(ordering: .relaxed))
      line.update("trying remedies: \(shown) runs, \(count) found")
      return limit.allowsMore(with: runs) ? .goOn : .stop
    }
    let plan = FixSearch.plan(for: loaded, request, crew: crew, pace: pace) {
      fix, plan in
      found.add(1, ordering: .relaxed)
      // So the last page that was shown is always remedy 1.
      let isFirst = plan.fixes.first?.after == fix.after
      guard !fix.changes.isEmpty else { return }
      if isFirst, apply == nil, !interactive {
        line.announce(page: FixText.preview(of: fix, in: plan, style: previewStyle))
      } else {
        line.announce(["verified: \(fix.sizeWords): \(fix.title)"])
      }
    }
    line.finish(summary(of: plan))
    return plan
  }

  private func search(_ loaded: LoadedGraph, for selector: EntrySelector) throws -> FixPlan {
    let line = ProgressLine(isSilent: output.place.quiet)
    defer { line.erase() }
    let check = try one.check(loaded, at: path, engine.run, rules, failOn: failOn, crew: crew, line)
    let number: Int
    do { number = try selector.number(in: check.report) } catch {
      throw CommandFailure(message: error.message, status: 64)
    }
    var request = FixRequest(run: check.options.run, rules: check.options.rules ?? rules.options)
    (request.failOn, request.savedRuns) = (check.failOn, Regressions.runs(beside: .file(path: path)))
    let limit = WorkLimit(budget)
    let pace: @Sendable (Int) -> Pace = { runs in
      line.update("trying edits against entry \(number): \(runs) runs")
      return limit.allowsMore(with: runs) ? .goOn : .stop
    }
    let plan = EntrySearch.plan(
      for: check.report.numberedEntries[number - 1], in: check.report, of: loaded, check.options, request, crew: crew,
      pace: pace
    ) { fix, plan in
      line.announce(page: FixText.preview(of: fix, in: plan, style: previewStyle))
    }
    line.finish(summary(of: plan))
    return plan
  }

  /// Nil after a signal, which is then what has stopped the search.
  private var endedBudget: String? {
    guard Interruption.signal == nil else { return nil }
    switch budget {
    case .states(let runs): return counted(runs, "run")
    case .milliseconds(let length): return SimDuration.milliseconds(length).written
    }
  }

  /// The command line that repeats this search, with every option that affects the numbering of remedies.
  private func command(for plan: FixPlan) -> String {
    var words = ["headway", "fix", pathArgument(path)] + one.words
    if failOn != .error { words += ["--fail-on", failOn.rawValue] }
    if engine.seed != 1 { words += ["--seed", String(engine.seed)] }
    if engine.logs != .replicated { words += ["--logs", engine.logs.rawValue] }
    words += rules.rule.flatMap { ["--rule", $0.text] } + (rules.today.map { ["--today", $0] } ?? [])
    switch budget {
    case .states(let runs): words += ["--budget", String(runs)]
    case .milliseconds where !plan.untried.isEmpty: words += ["--budget", String(plan.runs + 1)]
    case .milliseconds(let length): if length != 60_000 { words += ["--budget", "\(length)ms"] }
    }
    return words.map(quoted).joined(separator: " ")
  }

  @Sendable private static func parseBudget(_ text: String) throws -> SearchBudget {
    guard let budget = try? SearchBudget.argument(text) else {
      throw ValidationError("A time such as `30s`, or a number of runs; more than zero.")
    }
    return budget
  }
}

import ArgumentParser
import Checking
import DesignRules
import Glibc
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Searching
import Text

/// Every design named, read and broken in every single way: the command of pipelines.
struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Check designs: validate them, run their scenarios, and inject every single fault or every pair.",
    discussion: """
      EXAMPLES:
        headway check Graphs
        headway check checkout.yaml -v                      with traces and coverage
        headway check checkout.yaml --format json --output report.json
        headway check template.yaml                         CloudFormation, SAM, Terraform, serverless.yml
        headway check .                                     all of these in a repository
        headway check . --strict                            and fail if a part was not read
        headway check shop.yaml --depth faults              a quicker verdict for a large design with rows
        headway check checkout.yaml --faults 0              only the scenarios
        headway check checkout.yaml --faults 2              also every pair of faults
        headway check checkout.yaml --seeds 500             also random runs with several faults
        headway check small.yaml --exhaustive --logs ideal  also every interleaving, within bounds
        headway check Graphs --budget 30s --save failures   bounded, keeps each mildest failure
        headway check Graphs --write-baseline known.json    accept today's problems,
        headway check Graphs --baseline known.json          and fail only on new ones
        headway check Graphs --shard 2/4 --output part2.json    a quarter of it, for `headway merge`
        headway check Graphs --watch                        again whenever a file changes

      Runs saved in `headway-regressions` beside a graph are executed first: one that still fails fails the check.

      A failing design stops after about 20,000 runs, unless a depth is set or a baseline is written.

      Exit code 0: no new failures; 1: failures; 2: a file cannot be checked; 3: the check could not finish.
      """)

  @Argument(
    help: ArgumentHelp("Graph files, or folders with graph files below.", valueName: "graph"), completion: .file())
  var paths: [String]

  @OptionGroup(title: "Search") var search: SearchArguments
  @OptionGroup(title: "Search") var depth: DepthOption
  @OptionGroup(title: "Search") var engine: EngineOptions
  @OptionGroup(title: "What fails") var verdict: VerdictOptions
  @OptionGroup(title: "What fails") var strictness: StrictOption
  @OptionGroup(title: "What fails") var rules: RuleArguments
  @OptionGroup(title: "What fails") var baseline: BaselineArguments
  @OptionGroup(title: "Output") var detail: VerboseOption
  @OptionGroup(title: "Output") var output: OutputOptions
  @OptionGroup(title: "Running") var work: WorkArguments
  @OptionGroup(title: "Running") var watching: WatchOption

  var budget: SearchBudget? { search.budget }
  var save: String? { work.save }
  var shard: ShardArgument? { work.shard }

  func run() throws {
    try refuseWhatNoPartCanDo()
    try rules.refuseMistakes()
    // What did not change since the last time is not checked again.
    var kept: [String: Checked] = [:]
    var known: Baseline?
    try watching.repeating(paths, baseline, isSilent: output.quiet) { changed in
      for path in changed { kept[path] = nil }
      try run(&kept, with: &known)
    }
  }

  /// - Parameter known: the baseline with which the kept designs were checked.
  private func run(_ kept: inout [String: Checked], with known: inout Baseline?) throws {
    let found = Notes(isSilent: output.quiet).search(paths, jobs: work.jobs)
    let designs = found.designs
    var files = TakenFiles(reading: designs.map(\.path) + baseline.inputs)
    let delivery = try Delivery(output, isVerbose: detail.verbose, sparing: &files)
    let asked = Baseline.Options(rules: rules.regradings.map(\.text), check: options)
    let desk = try baseline.open(for: paths, rules.options, options: asked, sparing: &files)
    if exchange(&known, with: desk.known) != desk.known { kept = [:] }
    // Not for `--save`: it may put a new run in the place of an older one.
    for design in designs {
      for path in (try? Regressions.files(beside: design.path)) ?? [] { try files.spare(path) }
    }
    var saving = try SavedRuns(folder: save, sparing: files)
    let line = ProgressLine(isSilent: output.quiet)
    let limit = WorkLimit(budget)
    let searched = check(designs, for: delivery.form, known: desk.known, limit, line, kept)
    let checked = helped(searched, for: delivery.form, known: desk.known, limit, line)
    if watching.watch, !limit.hasStopped, !limit.hasCutHelp {
      for (path, design) in zip(designs, checked) { kept[path.path] = design }
    }
    var report = Report(command: .check, seed: engine.seed, logs: engine.logs, failOn: verdict.failOn)
    report.isComplete = !limit.hasStopped
    report.rulesOff = rules.off
    report.skipped = found.skipped
    for design in checked.compactMap({ $0 }) {
      var graph = design.report
      design.drift?.add(to: &graph, rules.options)
      let warning = design.loaded.flatMap { saving.save(failuresIn: &graph, of: $0, engine.run, limit, line) }
      line.erase()
      if let warning { Console.message(warning) }
      Notes(isSilent: output.quiet).tell(graph)
      report.graphs.append(graph)
    }
    if strictness.strict { report.makeStrict() }
    line.finish(summary(of: report, asked: designs.count))
    if limit.hasCutHelp, !limit.hasStopped, !output.quiet, Interruption.signal == nil {
      Console.message(
        "note: the check is complete, but --budget ended the search for limits, advice, traces and shorter runs")
    }
    Phase.printCounts()
    if let shard {
      let part = try part(shard, of: checked, designs, known: desk.known, in: report)
      desk.known?.apply(to: &report, isAll: false)
      try delivery.deliver(part)
      return try verdict.conclude(report)
    }
    let trouble = desk.settle(&report)
    try delivery.deliver(report)
    // Only now: what could not be saved must not cost the report.
    if Interruption.signal == nil, let trouble = saving.trouble ?? trouble { throw trouble }
    try verdict.conclude(report)
  }

  /// One design, and what a part of a check tells of it.
  struct Checked: Sendable {
    var report: GraphReport
    var loaded: LoadedGraph?
    /// Added last, so that it changes neither how far the design is searched nor its advice.
    var drift: CodeDrift?
    var text: String?
    var isIgnored = false
    @Boxed var part: GraphPart?
    var awaitsHelp = false
  }

  var options: CheckOptions {
    let bound: Int? = if case .states(let count) = budget { count } else { nil }
    var options = CheckOptions(
      run: engine.run, rules: rules.options, faults: search.faults, seeds: search.seeds,
      isExhaustive: search.exhaustive, stateLimit: bound)
    if search.everyFault { options.mostActions = .max }
    options.depth = depth.chosen ?? .full
    options.notesWays = baseline.isInUse
    options.isFinal = true
    return options
  }

  /// Checks all graphs, as many at a time as asked for; nil for those not begun before the limit was reached.
  private func check(
    _ paths: [GraphPaths.Resolved], for form: Delivery.Form, known: Baseline?, _ limit: WorkLimit, _ line: ProgressLine,
    _ kept: [String: Checked]
  ) -> [Checked?] {
    var asked = options
    // The format of a sharded check is chosen when its parts are merged.
    asked.offersTolerances = form.printsEntries || shard != nil
    let options = asked
    let crews = crews(graphs: paths.count)
    let names = FileNames(paths)
    let stopsEarly = depth.chosen == nil && baseline.writeBaseline == nil
    let earlyStop = stopsEarly ? EarlyStop { known?.markKnown(in: &$0) } : nil
    return crews.graphs.map(paths.count) { position in
      guard limit.allowsMore() else { return nil }
      // A new file of the same name changes what this one is called.
      let path = paths[position].path
      if let design = kept[path], design.report.file == names[path] { return design }
      switch GraphInput.read(paths[position], among: names) {
      case .unreadable(let report):
        return Checked(report: report, part: GraphPart(rest: report))
      case .text(let bytes, let file):
        var design = ProjectDesign(GraphInput.load(bytes, file: file, from: paths[position]), at: path)
        let loaded = design.loaded
        let saved = Regressions.runs(beside: paths[position])
        let share = shard.map { Share($0.number, of: $0.count, design: position) } ?? .everything
        var part = Lab.part(
          of: loaded, options, share, regressions: saved, crew: crews.faults,
          onFindings: observer(of: loaded, on: line),
          earlyStop: earlyStop
        ) { status in
          if let runs = status.deepRuns, shard == nil { line.announce([Self.note(onDeepRuns: runs, of: file)]) }
          line.update(status.words, about: "\(file) (\(position + 1) of \(paths.count))")
          status.phase.enter()
          return limit.pace(at: status)
        }
        if part.rest != nil {
          Phase.drift.enter()
          design.drift.findDependences(in: loaded, options.run, crew: crewOfHelp(crews.faults)) {
            line.update("\(file): finding what depends on the changed code")
            return limit.paceOfTraces()
          }
        }
        if shard != nil, var rest = part.rest {
          design.drift.add(to: &rest, rules.options)
          part.rest = rest
        }
        let drift = shard == nil ? design.drift : nil
        var joining = options
        // A template's violations are located by their traces.
        joining.isTraced = loaded.isImported
        var report = Lab.join([part], of: loaded, joining, isAll: shard == nil, pace: limit.paceOfTraces)
        limit.finish(states: report.search?.states ?? 0)
        if shard == nil {
          known?.markKnown(in: &report)
          guard budget == nil else { return Checked(report: report, loaded: loaded, drift: drift, awaitsHelp: true) }
          tryDefaults(&report, of: loaded, known: known, crew: crews.faults, limit, line)
          explain(&report, of: loaded, for: form, crew: crews.faults, limit, line)
        }
        // The graphs of ten thousand files are not held for nothing.
        guard shard != nil else { return Checked(report: report, loaded: save == nil ? nil : loaded, drift: drift) }
        let isInvalidGraphFile = loaded.graph == nil && Lab.files(inBundle: bytes).isEmpty
        let text = isInvalidGraphFile ? nil : String(decoding: bytes, as: UTF8.self)
        return Checked(report: report, text: text, isIgnored: !loaded.isPatchQuotable, part: part)
      }
    }
  }

  private static func note(onDeepRuns runs: Int, of file: String) -> String {
    let rounded = runs / 10_000 * 10_000
    return "note: single faults and simple races show no new failure in \(file). The other rounds may take "
      + "\(thousands(rounded / 2)) to \(thousands(rounded * 4)) runs; `--depth faults` stops here"
  }

  /// Announces problems as they are found, unless a baseline may accept them.
  private func observer(of loaded: LoadedGraph, on line: ProgressLine) -> FindingsObserver? {
    guard !output.quiet, !baseline.isInUse else { return nil }
    let announce: @Sendable ([String]) -> Void = { [file = loaded.file] in
      line.announce($0.map { "found in \(file): \($0)" })
    }
    let areRunsJudged = !loaded.searchesForEvidence
    // A line stays the same when the search finds a milder run.
    var observer = FindingsObserver { found in
      let failing = found.filter { areRunsJudged && !$0.isDeclared }
      announce(failing.map { "\($0.code.rawValue) \($0.steadyDamage)" })
    }
    observer.beforeSearch = { [failOn = verdict.failOn] report in
      let failing = report.problems.filter { $0.isOpen && $0.severity >= failOn && $0.scenario?.isComplete != false }
      announce(failing.map { "\($0.code) \($0.message)" })
    }
    return observer
  }

  private func tryDefaults(
    _ report: inout GraphReport, of loaded: LoadedGraph, known: Baseline?, crew: any Crew, _ limit: WorkLimit,
    _ line: ProgressLine
  ) {
    let writesBaseline = baseline.writeBaseline != nil
    let isRequired = rules.options.failsOnDefaults(failOn: verdict.failOn)
    report.tryDefaultsAfterPass(of: loaded, options, known: known, acceptsFailures: writesBaseline, crew: crew) {
      line.update("\(loaded.file): trying the defaults of real clients")
      return limit.paceOfTrials(isRequired: isRequired)
    }
  }

  private func explain(
    _ report: inout GraphReport, of loaded: LoadedGraph, for form: Delivery.Form, crew: any Crew, _ limit: WorkLimit,
    _ line: ProgressLine
  ) {
    // A baseline that is being written will accept the failures.
    let hasFailed =
      report.verdict(failOn: verdict.failOn) == .fail && (baseline.writeBaseline == nil || report.isCutShort)
    if hasFailed, baseline.isInUse {
      let failing = report.problems.filter { $0.isOpen && $0.severity >= verdict.failOn }
      line.announce(failing.map { "found in \(loaded.file): \($0.code) \($0.heading)" })
    }
    report.addTraces(for: form, of: loaded, engine.run) {
      line.update("\(loaded.file): tracing failures")
      return limit.paceOfTraces()
    }
    if form.printsLimits(ofFailure: hasFailed) {
      Phase.outageLimits.enter()
      report.measureLimits(of: loaded, engine.run, crew: crew) { [file = loaded.file] in
        line.update("\(file): measuring outage limits")
        return limit.paceOfTraces()
      }
    }
    guard hasFailed else { return }
    report.addHelp(for: form, of: loaded, options, failOn: verdict.failOn, crew: crew) { [file = loaded.file] in
      line.update("\(file): looking for a fix")
      return limit.paceOfHelp()
    }
  }

  /// Under a budget, trials, traces and advice wait until every design is checked, so that they change no verdict.
  private func helped(
    _ all: [Checked?], for form: Delivery.Form, known: Baseline?, _ limit: WorkLimit, _ line: ProgressLine
  ) -> [Checked?] {
    let (workers, faults) = crews(graphs: all.count)
    let crew = crewOfHelp(faults)
    let tried = workers.map(all.count) { position -> Checked? in
      guard var design = all[position], design.awaitsHelp, let loaded = design.loaded else { return all[position] }
      tryDefaults(&design.report, of: loaded, known: known, crew: crew, limit, line)
      return design
    }
    return workers.map(all.count) { position in
      guard var design = tried[position], design.awaitsHelp, let loaded = design.loaded else { return tried[position] }
      explain(&design.report, of: loaded, for: form, crew: crew, limit, line)
      design.awaitsHelp = false
      return design
    }
  }

  /// Who checks several graphs at a time, and who tries several faults of one graph at a time. A bound on states must
  /// cut at the same place every time, so then the graphs take their turns.
  private func crews(graphs: Int) -> (graphs: Workers, faults: Workers) {
    let all = Workers(jobs: work.jobs ?? Workers.processors)
    let alone = Workers(jobs: 1)
    let isLong = search.faults > 1 || search.seeds > 0
    if case .states = budget { return (alone, all) }
    return graphs == 1 || isLong ? (alone, all) : (all, alone)
  }

  /// Under a bound on states, one trial at a time, so that it cuts at the same place every time.
  private func crewOfHelp(_ workers: Workers) -> Workers {
    if case .states = budget { Workers(jobs: 1) } else { workers }
  }

  private func summary(of report: Report, asked: Int) -> String {
    let runs = report.graphs.reduce(0) { $0 + $1.scenarios.count + ($1.search?.runs ?? 0) }
    let states = report.graphs.reduce(0) { $0 + ($1.search?.states ?? 0) }
    let end = report.isComplete ? "" : ", stopped before the end"
    return "checked \(report.graphs.count) of \(asked): \(runs) runs, \(states) states\(end)"
  }
}

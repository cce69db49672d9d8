import ArgumentParser
import Checking
import DesignRules
import LabEngine
import Reporting
import Results

/// Joins what several machines found into the report that one would have written.
struct MergeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "merge",
    abstract: "Merge the parts of a sharded check into one report.",
    discussion: """
      EXAMPLES:
        headway check Graphs --shard 1/2 --output part1.json    on one machine
        headway check Graphs --shard 2/2 --output part2.json    on another
        headway merge part*.json --format sarif --omit-suppressed --output report.sarif

      A shard runs its share of the single faults and random runs of every design. Work that cannot be split goes \
      to one shard per design: scenarios, saved runs, pairs of faults (`--faults 2`) and interleavings. A large design \
      with rows is divided best with `--depth faults`.

      The parts record the options of the check, including `--fail-on`, `--strict` and `--baseline`; the output format \
      is chosen here. The design files are not needed. A part that is missing, duplicated, damaged or from another \
      check is an error (exit code 2).
      """)

  @Argument(help: ArgumentHelp("All parts of one check, in any order.", valueName: "part"), completion: .file())
  var paths: [String]

  @Option(
    help: ArgumentHelp("Save the mildest run of each failure in this folder.", valueName: "folder"),
    completion: .directory)
  var save: String?

  @Flag(help: VerdictOptions.exitZeroHelp)
  var exitZero = false

  @OptionGroup(title: "Output") var detail: VerboseOption
  @OptionGroup(title: "Output") var output: OutputOptions

  func run() throws {
    var files = TakenFiles(reading: paths)
    let delivery = try Delivery(output, isVerbose: detail.verbose, sparing: &files)
    var saving = try SavedRuns(folder: save, sparing: files)
    let parts = try PartSet.read(paths)
    var report = Report(
      command: .check, seed: parts.order.seed, logs: parts.order.logs, failOn: parts.order.failOn,
      isComplete: parts.isComplete)
    let rules = parts.rules
    var options = parts.order.options
    (options.rules, report.rulesOff) = (rules, rules.off)
    for position in parts.order.designs.indices {
      guard Interruption.signal == nil else {
        report.isComplete = false
        break
      }
      guard let (joined, loaded) = try PartSet.explainingFailures(of: { try parts.design(at: position) }) else {
        continue
      }
      var graph = joined
      if let loaded {
        parts.order.baseline?.markKnown(in: &graph)
        let (limit, crew) = (WorkLimit(nil), Workers.all)
        graph.tryDefaultsAfterPass(
          of: loaded, options, known: parts.order.baseline, crew: crew, pace: limit.paceOfHelp)
        if limit.hasCutHelp { report.isComplete = false }
        graph.addTraces(for: delivery.form, of: loaded, options.run, pace: WorkLimit(nil).paceOfHelp)
        let hasFailed = graph.verdict(failOn: parts.order.failOn) == .fail
        if delivery.form.printsLimits(ofFailure: hasFailed) {
          graph.measureLimits(of: loaded, options.run, crew: crew, pace: WorkLimit(nil).paceOfHelp)
        }
        graph.addHelp(
          for: delivery.form, of: loaded, options, failOn: parts.order.failOn, crew: crew,
          pace: WorkLimit(nil).paceOfHelp)
        saving.save(
          failuresIn: &graph, of: loaded, parts.order.options.run, WorkLimit(nil), ProgressLine(isSilent: true))
      }
      report.graphs.append(graph)
    }
    report.skipped = parts.order.skipped ?? []
    if parts.order.isStrict == true { report.makeStrict() }
    parts.order.baseline?.apply(to: &report)
    try delivery.deliver(report)
    if Interruption.signal == nil, let trouble = saving.trouble { throw trouble }
    try report.conclude(exitZero: exitZero)
  }
}

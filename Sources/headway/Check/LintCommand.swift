import ArgumentParser
import Checking
import LabEngine
import Reporting
import Results

/// The static half of `check`: what a design's file alone gives away, in milliseconds.
struct LintCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lint",
    abstract: "Check designs against the design rules, without running them.",
    discussion: """
      EXAMPLES:
        headway lint Graphs
        headway lint checkout.yaml --fail-on warning
        headway lint . --strict                        a repository; fail if a part was not read
        headway lint designs --confirm                 the designs say what their cited code does
        headway lint checkout.yaml --watch             again whenever the file changes
        headway lint checkout.yaml --rule HW103=error --rule HW309=off
        headway explain HW201                          what a rule requires, and why

      To accept a finding, add a waiver with a reason to the file:
        allow: [{rule: HW103, on: mailer, because: "samples only", until: 2027-01-01}]

      Exit code 0: nothing as severe as --fail-on; 1: such a finding; 2: a file cannot be checked.
      """)

  @Argument(
    help: ArgumentHelp("Graph files, or folders with graph files below.", valueName: "graph"), completion: .file())
  var paths: [String]

  @Flag(help: "Record that the designs say what their cited code does now, in a NAME.lock beside each file.")
  var confirm = false

  @OptionGroup(title: "What fails") var verdict: VerdictOptions
  @OptionGroup(title: "What fails") var strictness: StrictOption
  @OptionGroup(title: "What fails") var rules: RuleArguments
  @OptionGroup(title: "What fails") var baseline: BaselineArguments
  @OptionGroup(title: "Output") var detail: VerboseOption
  @OptionGroup(title: "Output") var output: OutputOptions
  @OptionGroup(title: "Running") var watching: WatchOption

  func run() throws {
    try rules.refuseMistakes()
    guard !confirm || !watching.watch else {
      throw CommandFailure(message: "`--watch` would confirm every change of the code unseen", status: 64)
    }
    try watching.repeating(paths, baseline, isSilent: output.quiet) { _ in try lint() }
  }

  private func lint() throws {
    let found = Notes(isSilent: output.quiet).search(paths)
    let designs = found.designs
    var files = TakenFiles(reading: designs.map(\.path) + baseline.inputs)
    let delivery = try Delivery(output, isVerbose: detail.verbose, sparing: &files)
    let asked = Baseline.Options(rules: rules.regradings.map(\.text), check: nil)
    let desk = try baseline.open(for: paths, rules.options, options: asked, sparing: &files)
    let options = rules.options
    var report = Report(command: .lint, seed: 1, logs: .replicated, failOn: verdict.failOn)
    report.rulesOff = rules.off
    report.skipped = found.skipped
    let names = FileNames(designs)
    if confirm { try Confirmation(of: paths).write(isSilent: output.quiet, sparing: files) }
    for path in designs {
      guard Interruption.signal == nil else {
        report.isComplete = false
        break
      }
      switch GraphInput.read(path, among: names) {
      case .unreadable(let unreadable): report.graphs.append(unreadable)
      case .text(let bytes, let file):
        let design = ProjectDesign(GraphInput.load(bytes, file: file, from: path), at: path.path)
        let loaded = design.loaded
        var graph = Lab.lint(loaded, options)
        if !loaded.isImported { graph.untriedDefaults = loaded.untriedDefaults }
        if baseline.isInUse { loaded.identify(in: &graph, options) }
        design.drift.add(to: &graph, options)
        report.graphs.append(graph)
      }
    }
    if strictness.strict { report.makeStrict() }
    let trouble = desk.settle(&report)
    try delivery.deliver(report)
    if let trouble { throw trouble }
    try verdict.conclude(report)
  }
}

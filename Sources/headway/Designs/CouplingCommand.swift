import ArgumentParser
import LabEngine
import Reporting
import Results

/// How tightly the parts of a design hang together.
struct CouplingCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "coupling",
    abstract: "Report what must be up together, what fails together, and what retries.",
    discussion: """
      EXAMPLES:
        headway coupling checkout.yaml
        headway coupling checkout.yaml --all             the full matrix, and all metrics
        headway coupling call.yaml queue.yaml            what the second design changes
        headway coupling Graphs/checkout                 its designs side by side
        headway coupling checkout.yaml --format json

      It takes each node and channel down in the simulator, and retries each node. There is no pass or fail: exit code \
      0 means that every graph could be read. To enforce limits, set `budgets` in the file.
      """)

  @Argument(
    help: ArgumentHelp("Graph files, or folders with graph files below.", valueName: "graph"), completion: .file())
  var paths: [String]

  @Flag(
    name: [.long, .customShort("v"), .customLong("verbose")],
    help: "Print the full matrix of outages, and also the metrics that are not marked for review.")
  var all = false

  @Option(
    help: ArgumentHelp("Stop simulating after this time, and estimate the rest.", valueName: "duration"),
    transform: SearchBudget.timeArgument)
  var budget: SearchBudget?

  @OptionGroup(title: "Simulation") var engine: EngineOptions
  @OptionGroup var output: DataOptions

  func run() throws {
    let paths = Notes(isSilent: output.place.quiet).designs(paths)
    var files = TakenFiles(reading: paths.map(\.path))
    let delivery = try Delivery(to: output.place, sparing: &files)
    let names = FileNames(paths)
    let line = ProgressLine(isSilent: output.place.quiet)
    let limit = WorkLimit(budget)
    var designs = paths.map { path in
      switch GraphInput.read(path, among: names) {
      case .unreadable(let report): CoupledDesign(unreadable: report)
      case .text(let bytes, let file):
        CoupledDesign(GraphInput.load(bytes, file: file, from: path), engine.run, crew: Workers.all) { done, all in
          line.update(
            "\(file): \(done.map { "outage \($0 + 1) of \(all)" } ?? "measuring outage limits"), \(line.elapsed)")
          return limit.allowsMore() ? .goOn : .stop
        }
      }
    }
    // Last, so that a budget goes to the outages of all designs first.
    let hasAllOutages = !limit.hasStopped
    for position in designs.indices where output.format == .json {
      let file = designs[position].design.file
      designs[position].searchSingleFaults(engine.run) {
        line.update("\(file): searching single faults, \(line.elapsed)")
        return limit.allowsMore() ? .goOn : .stop
      }
    }
    line.erase()
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    if limit.hasStopped, !output.place.quiet {
      let gap = hasAllOutages ? "`M24.forecast` may list every code" : "some outages are estimated or not measured"
      Console.message("note: --budget ended the runs, so \(gap)")
    }
    for design in designs { Notes(isSilent: output.place.quiet).tell(design.design) }
    switch output.format {
    case .text: try delivery.deliver(CouplingText.bytes(of: designs, showsAll: all, style: delivery.style))
    case .json: try delivery.deliver(CouplingJSON.bytes(of: designs))
    }
    if designs.verdict != .pass { throw CommandFailure.verdict(designs.verdict.exitCode) }
  }
}

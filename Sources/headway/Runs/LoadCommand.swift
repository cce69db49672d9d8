import ArgumentParser
import Checking
import LabEngine
import ProgressGraph
import Remedies
import Reporting
import Results
import Text

/// `headway load`: finds the highest load that a design sustains, and the faults that it does not recover from.
struct LoadCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "load",
    abstract: "Find the highest load that a design sustains, and the faults that it never recovers from.",
    discussion: """
      EXAMPLES:
        headway load shop.yaml
        headway load shop.yaml --load 60/s
        headway load shop.yaml --fault '{pause: pay, at: 20s, for: 3s}'
        headway load shop.yaml --with shop.max_waiting=20

      The target is `expect.answers`; without it, 99% of the triggers must be answered. -v prints the command that \
      reproduces each result. Exit code 1: the design sustains no load at all; with --load, it does not sustain that \
      load or does not recover from a fault. 3: the budget ran out.
      """)

  @Argument(help: ArgumentHelp("The graph file.", valueName: "graph"), completion: .file())
  var path: String

  @Option(
    name: [.customLong("load"), .long],
    help: ArgumentHelp("Try only this load; fail if it is not sustained.", valueName: "60/s"),
    transform: Self.parseRate)
  var at: Rate?

  @Option(help: ArgumentHelp("Try only this fault, in graph file syntax. Repeatable.", valueName: "fault"))
  var fault: [String] = []

  @Option(help: ArgumentHelp("Take the shape of the load from this scenario, and scale it.", valueName: "name"))
  var scenario: String?

  @Option(
    help: ArgumentHelp("Stop after this time, and list what was not tried. (default: 60s)", valueName: "duration"),
    transform: Self.parseBudget)
  var budget = SearchBudget.milliseconds(60_000)

  @Option(
    help: ArgumentHelp("The number of parallel runs. (default: one per processor)", valueName: "n"),
    transform: WholeNumber.within(1...256))
  var jobs: Int?

  @Flag(name: .shortAndLong, help: "Print every fault and remedy, each with the command that reproduces it.")
  var verbose = false

  @OptionGroup var changes: ChangeOptions
  @OptionGroup(title: "Simulation") var engine: EngineOptions
  @OptionGroup(title: "Output") var output: DataOptions

  func run() throws {
    guard changes.realDefaults.isEmpty else {
      throw CommandFailure(message: "`load` takes no `--with NODE.KEY=default`: state the key in the file", status: 64)
    }
    var files = TakenFiles(reading: [path])
    let delivery = try Delivery(to: output.place, sparing: &files)
    let request = try RunRequest(
      graph: path, scenario: scenario, faults: fault, engine.run, colour: output.place.color, changes: changes)
    guard let graph = request.loaded.graph else { throw CommandFailure.cannot("'\(path)' cannot be executed") }
    var question = LoadQuestion(engine.run)
    (question.at, question.faults) = (at, request.plan.faults.suffix(fault.count))
    question.shape = scenario == nil ? nil : request.plan.load
    question.changes = changes.remedies
    if let obstacle = question.obstacle(in: graph) { throw CommandFailure.cannot(obstacle) }

    let (line, limit) = (ProgressLine(isSilent: output.place.quiet), WorkLimit(budget))
    var study = Lab.study(request.loaded, question, crew: Workers(jobs: jobs ?? Workers.processors)) {
      line.announce($0.headlines)
    } progress: { part, piece, count in
      line.update(part.words(at: piece, of: count))
      return limit.allowsMore() ? .goOn : .stop
    }
    // Keep the design's path as the user typed it, so that the printed commands work in the user's folder.
    study.file = path
    line.finish("searched \(study.runs) runs")
    try delivery.deliver(
      output.format == .json
        ? LoadStudyJSON.bytes(of: study) : LoadStudyText.bytes(of: study, isVerbose: verbose, style: delivery.style))
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    if study.verdict != .pass { throw CommandFailure.verdict(study.verdict.exitCode) }
  }

  @Sendable private static func parseRate(_ text: String) throws -> Rate {
    guard let rate = LoadQuestion.rate(String(text.trimmingPrefix("~"))) else {
      throw ValidationError("A rate such as `60/s` or `30/m`, from 1/h to 10000/s.")
    }
    return rate
  }

  @Sendable private static func parseBudget(_ text: String) throws -> SearchBudget {
    guard text.contains(where: \.isLetter) else { throw ValidationError("A time such as `30s`.") }
    return try SearchBudget.argument(text)
  }
}

extension LoadStudy.Part {
  func words(at piece: Int, of count: Int) -> String {
    "searching \(words)" + (count > 2 ? ": \(piece + 1) of \(count)" : "")
  }
}

/// The `--with` option: changes to a design's settings that apply to this command only, without editing the file.
struct ChangeOptions: ParsableArguments {
  enum Setting {
    case remedy(LoadRemedy)
    case realDefault(DefaultName)

    var written: String {
      switch self {
      case .remedy(let remedy): remedy.written
      case .realDefault(let name): name.written
      }
    }
  }

  @Option(
    name: .customLong("with"),
    help: ArgumentHelp(
      "Try a remedy for overload, or the default of a warning HW115, without editing the file. Repeatable.",
      valueName: "node.key=value"),
    transform: Self.parse)
  var asked: [Setting] = []

  var remedies: [LoadRemedy] { asked.compactMap { if case .remedy(let remedy) = $0 { remedy } else { nil } } }
  var realDefaults: [DefaultName] { asked.compactMap { if case .realDefault(let name) = $0 { name } else { nil } } }

  /// The design with the `--with` changes applied to its text. If they make it invalid, its diagnostics say why.
  func applied(to loaded: LoadedGraph) throws(CommandFailure) -> LoadedGraph {
    guard let graph = loaded.graph else { return loaded }
    if let unknown = remedies.first(where: { graph.node(named: $0.node) == nil }) {
      let nearest = nearestWord(to: unknown.node, among: graph.nodes.map(\.name)).map { "; did you mean `\($0)`?" }
      throw CommandFailure(message: "`--with`: no node is named `\(unknown.node)`\(nearest ?? "")", status: 64)
    }
    guard let real = loaded.withRealDefaults(realDefaults) else {
      let open = loaded.openDefaultNames.map { "`\($0.node).\($0.key)`" }
      let known = open.isEmpty ? "it leaves none open" : "it leaves open \(enumerated(open, limit: 6))"
      throw CommandFailure(message: "`--with`: the file has no such default of a real client; \(known)", status: 64)
    }
    guard let changed = real.with(remedies) else {
      throw CommandFailure.cannot("`--with` cannot place its setting in '\(loaded.file)'; write it in the file instead")
    }
    return changed
  }

  @Sendable private static func parse(_ text: String) throws -> Setting {
    if let name = DefaultName(text) { return .realDefault(name) }
    guard let remedy = LoadRemedy(text) else {
      throw ValidationError(
        "A node, a dot, and one of `max_waiting=20`, `max_wait=1s`, `concurrency=8`, `retry_budget=10%`, "
          + "`breaker=5s`, `retry=0` and `jitter=full`; or `KEY=default`, as HW115 prints it.")
    }
    return .remedy(remedy)
  }
}

extension ArgumentHelp {
  static var load: ArgumentHelp { ArgumentHelp("Run under this load, such as `~50/s for 1m`.", valueName: "load") }
}

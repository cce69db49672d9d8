import ArgumentParser
import Checking
import CouplingRuns
import Interchange
import LabEngine
import LabUI
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Tracing

/// `headway record`: writes the lab's playback of a run to a file.
struct RecordCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "record",
    abstract: "Record a run as the lab plays it, as a web page or for asciinema.",
    discussion: """
      EXAMPLES:
        headway record checkout.yaml --scenario payment-dies -o run.html     one page that steps and plays
        headway record checkout.yaml --fault '{crash: pay, after: work}' --output crash.cast
        headway record checkout-crash-pay.json --output crash.cast      a run saved in the lab
        headway record checkout.yaml --beside queued.yaml --output both.html     two designs under one outage
        headway record checkout.yaml --step 37 --still svg --output crash.svg
      """)

  enum Still: String, CaseIterable, ExpressibleByArgument {
    case svg, text
  }

  @Argument(
    help: ArgumentHelp("A graph file, a saved run (*.json), or a story (*.steps).", valueName: "run|graph"),
    completion: .file())
  var path: String

  @Option(help: ArgumentHelp("Run this scenario of the graph.", valueName: "name"))
  var scenario: String?

  @Option(help: ArgumentHelp("Add a fault, in graph file syntax. Repeatable.", valueName: "fault"))
  var fault: [String] = []

  @OptionGroup var requests: RequestOptions

  @Option(help: .beside, completion: .file())
  var beside: String?

  @Option(help: ArgumentHelp("Show the replicas of this channel or durable node.", valueName: "name"))
  var replicas: String?

  @Option(help: ArgumentHelp("Show this view.", valueName: "name"))
  var view: LabView?

  @Flag(help: "Check the design first, and list its problems below the map.")
  var check = false

  @Option(
    parsing: .unconditional, help: ArgumentHelp("Begin at this step.", valueName: "n"), transform: ShowCommand.parseStep
  )
  var step: Int?

  @Option(help: ArgumentHelp("Write only a still image of that step.", valueName: "format"))
  var still: Still?

  @Option(help: ArgumentHelp("Columns and rows, from 40x10 to 400x200.", valueName: "size"))
  var size = "100x30"

  @Option(help: ArgumentHelp("Steps per second.", valueName: "n"))
  var speed = Setting.speed.standard

  @Option(help: ArgumentHelp("The colour theme of an asciicast. A page follows the browser.", valueName: "name"))
  var theme = Theme.dark

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp("Write to this file, atomically: a page for *.html, else an asciicast.", valueName: "file"),
    completion: .file())
  var output: String?

  @OptionGroup var engine: EngineOptions

  func run() throws {
    var files = TakenFiles(reading: [path] + [beside].compactMap(\.self))
    let delivery = try Delivery(to: output, colour: .never, sparing: &files)
    let request = try request()
    var session = try request.session(of: path)
    let namesRun = scenario != nil || !fault.isEmpty || !requests.isEmpty || request.isSavedRun
    var other = try beside.map {
      try Counterparts.open($0, following: &session, request.options, choosesRun: !namesRun)
    }
    guard step ?? 0 <= session.history.tip else {
      throw CommandFailure(message: "the run ends at step \(session.history.tip)", status: 64)
    }
    // A still of two designs shows the end of their outage.
    if step != nil || still == nil { other?.preview = nil }
    if other?.preview == nil { session.go(to: step ?? 0) }
    let state = try state(of: session, beside: other, request)
    guard let still else {
      let pace = { () -> Pace in Interruption.signal == nil ? .goOn : .stop }
      let bytes =
        isPage
        ? try RunPage(of: session, on: state, pace: pace).bytes
        : try Recording(session, on: state).asciicast(of: state, theme, pace: pace)
      if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
      return try delivery.deliver(bytes)
    }
    let frame = state.frame()
    let text = frame.lines().joined(separator: "\n") + "\n"
    try delivery.deliver(
      still == .text ? Array(text.utf8) : GridSVG(frame, title: session.graph.name, description: text).bytes)
  }

  private var isPage: Bool { [".html", ".htm"].contains { output?.lowercased().hasSuffix($0) ?? false } }

  private func request() throws(CommandFailure) -> RunRequest {
    let log = try LogOpening(path, nil)
    guard log != nil || SavedRuns.isSaved(path) else {
      return try RunRequest(
        graph: path, scenario: scenario, requests: requests, faults: fault, choices: .none, engine.run, colour: .auto)
    }
    guard scenario == nil, fault.isEmpty, requests.isEmpty else {
      throw CommandFailure(message: "a saved run already fixes its scenario and faults", status: 64)
    }
    if let log { return try RunRequest(log, engine.run, colour: .auto) }
    return try RunRequest(saved: path, colour: .auto)
  }

  /// Of the run's first violation, with the step at which it happens.
  private func explanation(of session: LabSession, _ loaded: LoadedGraph) -> (Explanation, Int)? {
    guard let first = session.firstViolation, still == nil || first <= session.point.step else { return nil }
    let properties = session.moment(at: LabPoint(branch: session.point.branch, step: first)).properties
    guard let broken = properties.first(where: { $0.verdict == .violated }) else { return nil }
    let explanation = session.explain(.property(broken.name), advisingOn: loaded) {
      Interruption.signal == nil ? .goOn : .stop
    }
    return (explanation, first)
  }

  /// Builds the UI state to record. It ignores user settings, so that the same command always writes the same bytes.
  private func state(of session: LabSession, beside other: Counterpart?, _ request: RunRequest) throws(CommandFailure)
    -> AppState
  {
    let sides = size.lowercased().split(separator: "x").map { Int($0) ?? 0 }
    guard sides.count == 2, (40...400).contains(sides[0]), (10...200).contains(sides[1]) else {
      throw CommandFailure(message: "`--size` takes columns and rows, from 40x10 to 400x200", status: 64)
    }
    var state = AppState(
      graph: session.graph, file: request.loaded.file, seed: request.options.seed, history: session.history,
      moment: session.moment, glyphs: .unicode, width: sides[0], height: sides[1])
    if let mistake = state.settings.choose(.speed, speed, from: .flag("--speed")) {
      throw CommandFailure(message: "\(mistake.message); \(mistake.hint)", status: 64)
    }
    state.playback.speed = state.settings.speed
    state.recall(request.view?.screen ?? [])
    if let view { state.switchView(to: view) }
    if check {
      var options = CheckOptions(run: request.options, rules: RuleArguments.ofProject)
      options.isFinal = true
      var report = Lab.check(request.loaded, options, crew: Workers.all) { _ in
        Interruption.signal == nil ? .goOn : .stop
      }
      report.addBlames(of: request.loaded, request.options, includesDeclared: true) {
        Interruption.signal == nil ? .goOn : .stop
      }
      report.tryDefaultsAfterPass(of: request.loaded, options, known: nil, crew: Workers.all) {
        Interruption.signal == nil ? .goOn : .stop
      }
      _ = update(&state, .listed(report))
    }
    if let (explanation, step) = explanation(of: session, request.loaded) {
      if check, still != nil { state.openStory(of: session.leadingFailure()) }
      state.dock(explanation, from: step)
    } else if check, still != nil, other == nil, session.firstViolation == nil, session.graph.logAlone == nil {
      state.openStory(of: nil)
      state.dock(session.explainRun(), from: 0)
    }
    if let other { _ = update(&state, .beside(other)) }
    while let graph = state.unmeasuredGraph {
      let study = CouplingStudy(measuring: graph, request.options) { _, _ in Interruption.signal == nil ? .goOn : .stop
      }
      _ = update(&state, .measured(study))
    }
    state.previewCrash(in: session)
    guard let replicas else { return state }
    let owners = session.moment.logs.compactMap(\.place)
    guard let owner = owners.first(where: { state.name(of: $0) == replicas }) else {
      let known =
        owners.isEmpty
        ? "no node or channel has one" : "these have one: " + owners.prefix(9).map(state.name).joined(separator: ", ")
      throw CommandFailure(message: "`\(replicas)` has no log; \(known)", status: 64)
    }
    (state.selection, state.focus, state.isEnlarged) = (owner, .log, true)
    return state
  }
}

extension RunPage {
  private static let mostSteps = 10_000
  /// Small enough to attach to a pull request.
  private static let mostMegabytes = 20

  /// Records the whole run. The page opens at the session's step, and is incomplete if `pace` asks to stop.
  init(of session: LabSession, on state: AppState, pace: () -> Pace) throws(CommandFailure) {
    let frames = StepFrames(session, on: state)
    guard frames.steps <= Self.mostSteps else {
      throw .cannot("this run has \(frames.steps) steps, and a page holds \(Self.mostSteps); record a smaller load")
    }
    self.init(
      title: state.graph.name, light: Theme.light.palette(colours: 256), dark: Theme.dark.palette(colours: 256),
      stepsPerSecond: state.playback.stepsPerSecond, openingStep: session.point.step)
    for frame in frames {
      guard pace() == .goOn else { break }
      add(frame.grid, step: frame.step, isNotable: frame.isNotable)
      guard size <= Self.mostMegabytes * 1_000_000 else {
        throw .cannot("this page would exceed \(Self.mostMegabytes) MB; record a smaller screen or a smaller load")
      }
    }
  }
}

extension Recording {
  private static let mostSeconds = 600

  /// Encodes the playback in asciinema's format. The result is incomplete if `pace` asks to stop.
  func asciicast(of state: AppState, _ theme: Theme, pace: () -> Pace) throws(CommandFailure) -> [UInt8] {
    guard seconds <= Self.mostSeconds else {
      throw .cannot("this run would play for \(seconds) s, and the limit is \(Self.mostSeconds); choose a higher speed")
    }
    var cast = Asciicast(
      width: state.width, height: state.height, title: state.graph.name, palette: theme.palette(colours: 256))
    for (time, frame) in self {
      guard pace() == .goOn else { break }
      cast.add(frame, atMilliseconds: time)
    }
    return cast.bytes
  }
}

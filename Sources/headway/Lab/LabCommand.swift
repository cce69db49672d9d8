import ArgumentParser
import Curses
import Glibc
import LabEngine
import LabUI
import LogBench
import Primitives
import ProgressGraph
import Remedies
import Results
import Stepping
import Text
import Tracing

/// `headway lab`: reads the design, runs it, and opens the screen on the run.
struct LabCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lab",
    abstract: "Open a design in the interactive lab: watch it run, step back and forth, inject faults.",
    discussion: """
      EXAMPLES:
        headway lab                   a gallery of local designs and built-in examples
        headway lab designs           the designs in a folder
        headway lab checkout.yaml
        headway lab --new checkout.yaml   build a design from nothing
        headway lab checkout.yaml --scenario payment-dies
        headway lab checkout.yaml --fault '{crash: pay, after: work}' --step 40 --focus pay
        headway lab checkout.yaml --load '50/s for 1m' --with shop.max_wait=500ms
        headway lab --run runs/checkout-DUP.json
        headway lab --protocol raft   one replicated log, without a design
        headway lab raft-figure-8     a story in which a log fails
        headway lab --resume

      The lab opens on the worst problem, or on the story of the run that you name; --step 0 starts at the beginning. \
      It reloads the design whenever you save the file.

      The session is saved as you work: a design reopens as you left it, with all your runs. If the design has changed \
      since, they are repeated on it, and the lab shows their new outcomes.

      `headway keys` lists what the keys do.
      """)

  @Argument(
    help: ArgumentHelp(
      "A graph file, a folder, a saved run or session (*.json), or the story of a log (its name, or *.steps).",
      valueName: "graph|run"),
    completion: .file()
  )
  var path: String?

  @OptionGroup(title: "What to run") var start: LabOptions.Run
  @OptionGroup(title: "A log alone") var log: LabOptions.Log
  @OptionGroup(title: "What to show first") var view: LabOptions.View
  @OptionGroup(title: "Sessions") var sessions: LabOptions.Session
  @OptionGroup(title: "Appearance") var look: LabOptions.Appearance

  func run() throws {
    let path = try chosenPath()
    if isAltered, let path, sessions.savedRun != nil || SavedRuns.isSaved(path) {
      throw CommandFailure(message: "`--with` needs a graph file, not a saved run or session", status: 64)
    }
    guard Console.isInteractive else {
      let told =
        log.protocol.map { "log \($0)" } ?? path.map { path in
          path.hasSuffix(".steps") || LogOpening.builtInStory(path) != nil
            ? "log PROTOCOL --script \(path)" : sessions.savedRun == nil ? "run \(path)" : "replay \(path)"
        } ?? "run GRAPH"
      throw CommandFailure.cannot(
        "the lab needs a terminal that can draw; `headway \(told)` prints the same as a trace")
    }
    guard let path else { return try browse() }
    let settings = try settings()
    if sessions.new { try NewDesign.create(at: path) }
    var opening = try opening(path, announces: true)
    opening.lab.notes.forEach(Console.message)
    let counterpart = try view.beside.map { try self.counterpart($0, to: &opening) }
    // The engine is quick, but a person may have lost patience with a large graph.
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    let screen = try LabScreen(settings, usesColour: usesColour)
    // Its session file has to be free once the design changes: whoever goes back to this one goes on with it.
    var loop = loop(consume opening, path, screen)
    if let counterpart { loop.handle(.beside(counterpart)) }
    if sessions.fresh || sessions.new { loop.draftFile?.remove() }
    if sessions.new { loop.state.toggleWhatIf() }
    try ending(of: &loop, path, screen).conclude(screen)
  }

  /// The gallery, and whatever is opened from it.
  private func browse() throws {
    let shelves = GalleryShelves.current(folder: folder)
    if let folder, !shelves.entries.contains(where: { $0.shelf == .folder || $0.shelf == .other }) {
      throw CommandFailure.cannot("there is no graph file in or below '\(folder)'")
    }
    let screen = try LabScreen(try settings(), usesColour: usesColour)
    var gallery = GalleryLoop(shelves, screen) { path, beside, left throws(CommandFailure) in
      if let left { return try reopened(path, after: left, screen) }
      if let beside { return try pair(path, beside: beside, screen) }
      return loop(try opening(path, announces: false), path, screen)
    }
    try gallery.run().conclude(screen)
  }

  /// The lab on two designs under an outage, whichever run its last visit has left.
  private func pair(_ path: String, beside: String, _ screen: LabScreen) throws(CommandFailure) -> LabLoop {
    var command = self
    command.view.beside = beside
    var opening = try opening(path, announces: false)
    opening.lab.session.start(.calm(of: opening.lab.session.graph))
    let counterpart = try counterpart(beside, to: &opening)
    let loop = command.loop(opening, path, screen)
    loop.handle(.beside(counterpart))
    return loop
  }

  private func counterpart(_ path: String, to opening: inout Opening) throws(CommandFailure) -> Counterpart {
    try Counterparts.open(
      path, following: &opening.lab.session, opening.request.options,
      choosesRun: !describesRun && view.step == nil && !opening.request.isSavedRun)
  }

  /// What the files and the environment say, and over it the flags.
  private func settings() throws(CommandFailure) -> Settings {
    var settings = try ConfigFiles.current.settings()
    let flags: [(Setting, String?, String)] = [
      (.theme, look.theme?.rawValue, "--theme"), (.glyphs, look.glyphs?.rawValue, "--glyphs"),
      (.mouse, look.noMouse ? "false" : nil, "--no-mouse"), (.animation, look.noAnim ? "false" : nil, "--no-anim"),
    ]
    for case (let setting, let word?, let flag) in flags { _ = settings.choose(setting, word, from: .flag(flag)) }
    return settings
  }

  /// A run that is done, and what of it is to be seen first.
  private struct Opening {
    var request: RunRequest
    var lab: LabOpening
    var selection: Edge.End?
  }

  private func opening(_ path: String, announces: Bool) throws(CommandFailure) -> Opening {
    let kept = try SessionFile.recognised(path)
    if kept != nil, describesRun || view.step ?? 0 > 0 {
      throw CommandFailure(message: "cannot add a run to a session file: name its graph instead", status: 64)
    }
    let request = if let kept { try RunRequest(session: kept, colour: look.color) } else { try request(path) }
    guard let graph = request.loaded.graph else { throw CommandFailure.cannot("this graph cannot be executed") }
    let selection = try selection(in: graph)
    let lab = try computed(request, path, isKept: kept != nil, announces: announces, takesOver: true)
    return Opening(request: request, lab: lab, selection: selection)
  }

  /// Runs a lab to its end, through every change of its design.
  private func ending(of loop: inout LabLoop, _ path: String, _ screen: LabScreen) throws -> LabLoop.Ending {
    while true {
      let ending = loop.run()
      screen.takeBack(from: loop)
      guard case .changed = ending else { return ending }
      do {
        loop = try reopened(path, after: loop, screen)
      } catch {
        screen.terminal.close()
        throw error
      }
    }
  }

  /// The lab on a design that was changed while one was open on it.
  private func reopened(_ path: String, after left: LabLoop, _ screen: LabScreen) throws(CommandFailure) -> LabLoop {
    // What the flags asked for is among the branches by now, and may have another name in the new design.
    var again = self
    (again.start.load, again.view.step, again.view.focus) = (nil, nil, nil)
    again.start.requests.removeAll()
    (again.start.scenario, again.start.fault, again.start.choose, again.view.view) = (nil, [], .none, nil)
    // The file is not read again: the next save may be half written by now.
    let request = try RunRequest(left.successor?.design ?? left.design.loaded, left.design.options, colour: look.color)
    var opening = Opening(
      request: request, lab: try again.computed(request, path, isKept: false, announces: false, takesOver: false))
    let unplaced = left.unplacedSession.flatMap {
      opening.lab.session.takeOver($0).contains(where: \.isImpossible) ? $0 : nil
    }
    opening.lab.takeOver(
      left.session, screen: left.state.memory, keptIn: left.keeper?.path)
    let loop = again.loop(opening, path, screen)
    loop.unplacedSession = opening.lab.dropped.isEmpty ? unplaced : unplaced ?? left.session
    loop.takeOver(from: left)
    if let other = left.state.split?.counterpart, !other.isCell {
      loop.handle(.beside(Counterpart(other.session, file: other.file, following: loop.session)))
    }
    return loop
  }

  private func loop(_ opening: Opening, _ path: String, _ screen: LabScreen) -> LabLoop {
    let loaded = opening.request.loaded
    let isFile = sessions.savedRun == nil && !SavedRuns.isSaved(path) && !isAltered && loaded.graph?.logAlone == nil
    let design = LabDesign(loaded: loaded, options: opening.request.options, path: isFile ? path : nil)
    let loop = LabLoop(
      session: opening.lab.session, design: design, terminal: screen.terminal, state: state(for: opening, screen),
      keeper: opening.lab.keeper)
    if let view = view.view { loop.state.switchView(to: view) }
    if isAltered {
      let settings = start.changes.asked.map(\.written).joined(separator: ", ")
      loop.state.isAltered = true
      loop.state.whatIf.missingFile = "--with has changed the design; open the lab without it to edit the file"
      loop.state.notice = "running with \(settings); the file is not changed"
    }
    if loaded.graph?.logAlone != nil {
      loop.state.introduceLog(story: try? LogOpening.story(at: path), isNew: !opening.lab.isResumed && !namesView)
    }
    if let news = opening.lab.news { loop.handle(news) }
    if let selection = opening.selection { loop.select(selection, inspects: true) }
    guard !namesView, !opening.request.isSavedRun, loaded.graph?.logAlone == nil, opening.lab.news == nil else {
      return loop
    }
    if !describesRun, !opening.lab.isResumed { loop.state.opening = .awaitingCheck }
    if describesRun, loop.session.history.tracedSteps != nil { loop.state.switchView(to: .load) }
    if start.scenario != nil || !start.fault.isEmpty, loop.session.history.load == nil { loop.openOnRun() }
    return loop
  }

  // MARK: What to show

  private var describesRun: Bool {
    start.scenario != nil || start.load != nil || !start.fault.isEmpty || !start.choose.isEmpty
      || !start.requests.isEmpty
  }

  /// True if the command line says what to show first.
  private var namesView: Bool { view.step != nil || view.view != nil || view.focus != nil || view.beside != nil }

  private var isAltered: Bool { !start.changes.asked.isEmpty }

  /// The folder to list, if the path is one and does not stand for one design.
  private var folder: String? { path.map(GraphPaths.design).flatMap { GraphPaths.isFolder($0) ? $0 : nil } }

  /// Nil for the gallery.
  private func chosenPath() throws(CommandFailure) -> String? {
    if sessions.new {
      guard let path, log.protocol == nil, sessions.savedRun == nil, !sessions.resume, !describesRun, !isAltered,
        view.focus == nil, view.beside == nil
      else { throw CommandFailure(message: "`--new` takes only a file name", status: 64) }
      return path
    }
    if let name = log.protocol {
      guard path == nil, sessions.savedRun == nil, !sessions.resume else {
        throw CommandFailure(message: "`--protocol` opens a log alone, and takes no file or session", status: 64)
      }
      return LogOpening.path(of: try LogRequest.kind(named: name))
    }
    let isStory = try path.flatMap(LogOpening.story) != nil
    guard log.rules.set.isEmpty && log.rules.weaken.isEmpty || isStory else {
      throw CommandFailure(message: "`--set` and `--weaken` need `--protocol` or a story", status: 64)
    }
    // A saved run has its design with it; the graph beside it is how `check` names the file to open.
    if let run = sessions.savedRun { return run }
    if let path, folder == nil { return GraphPaths.design(at: path) }
    if sessions.resume, folder == nil {
      guard let latest = SessionFolder()?.latest else { throw .cannot("there is no session to resume") }
      return latest
    }
    guard !describesRun, view.step ?? 0 == 0, view.beside == nil, view.focus == nil, view.view == nil, !isAltered,
      !sessions.resume
    else { throw CommandFailure(message: "these options need a graph file", status: 64) }
    return nil
  }

  private func request(_ path: String) throws(CommandFailure) -> RunRequest {
    if let opening = try LogOpening(path, log.rules) {
      guard !describesRun, !isAltered else {
        throw CommandFailure(
          message: "a log alone has no scenario or load; inject its faults with `f` in the lab", status: 64)
      }
      guard view.view ?? .replicas == .replicas, start.engine.logs == .replicated else {
        throw CommandFailure(message: "a log alone has only the Replicas view, and cannot be ideal", status: 64)
      }
      return try RunRequest(opening, start.engine.run, colour: look.color)
    }
    guard sessions.savedRun != nil || SavedRuns.isSaved(path) else {
      return try RunRequest(
        graph: path, scenario: start.scenario, load: start.load, requests: start.requests, faults: start.fault,
        choices: start.choose, start.engine.run, colour: look.color, changes: start.changes)
    }
    guard !describesRun else {
      throw CommandFailure(message: "a saved run already fixes its scenario, faults and choices", status: 64)
    }
    var request = try RunRequest(saved: path, colour: look.color)
    request.acceptsWhole = true
    return request
  }

  /// The run is done before the screen opens; a line says so, for a long one takes seconds.
  private func computed(
    _ request: RunRequest, _ path: String, isKept: Bool, announces: Bool, takesOver: Bool
  ) throws(CommandFailure) -> LabOpening {
    let line = ProgressLine(isSilent: !announces)
    defer { line.erase() }
    var request = request
    request.branchOptions = BranchOptions("running \(GraphPaths.shown(request.loaded.file))") { words in
      line.update(words)
      // Only the first opening ends at a signal before anything is saved. A cut branch must never be stored.
      return announces && Interruption.signal != nil ? .stop : .goOn
    }
    if isKept {
      guard let opening = try LabOpening.resume(path, request, at: nil) else {
        throw .cannot("another lab has '\(path)' open")
      }
      return opening
    }
    let namesRun = describesRun || view.step ?? 0 > 0 || SavedRuns.isSaved(path)
    let wish = LabOpening.Wish(
      isFresh: sessions.fresh || sessions.new, takesOver: takesOver, namesRun: namesRun, step: view.step,
      isAltered: isAltered || request.loaded.graph?.logAlone != nil)
    return try LabOpening.open(request, of: path, wish)
  }

  private func selection(in graph: Graph) throws(CommandFailure) -> Edge.End? {
    guard let focus = view.focus else { return nil }
    if let node = graph.node(named: focus) { return .node(node) }
    if let channel = graph.channel(named: focus) { return .channel(channel) }
    let known = graph.nodes.map(\.name) + graph.channels.map(\.name)
    let nearest = nearestWord(to: focus, among: known).map { "; did you mean `\($0)`?" }
    throw CommandFailure(message: "there is no node or channel `\(focus)`\(nearest ?? "")", status: 64)
  }

  // MARK: How to show it

  private var usesColour: Bool {
    switch look.color {
    case .always: true
    case .never: false
    case .auto: Console.environment("NO_COLOR") == nil
    }
  }

  private func state(for opening: Opening, _ screen: LabScreen) -> AppState {
    let (session, request) = (opening.lab.session, opening.request)
    return screen.state(
      of: session, file: request.loaded.file, seed: request.options.seed, recalling: opening.lab.screen,
      notice: request.difference(in: session) ?? opening.lab.notice)
  }
}

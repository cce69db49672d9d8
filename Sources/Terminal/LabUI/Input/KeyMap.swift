public import Screen

/// What a key does, in words and as an action.
public struct Binding: Sendable {
  public var action: Action
  /// The first is the one that hints show. Empty for an action reached through the palette alone.
  public var keys: [Key]
  /// One or two words, for the key bar.
  public var name: String
  /// At most 60 characters.
  public var help: String

  init(_ action: Action, _ keys: [Key], _ name: String, _ help: String) {
    self.action = action
    self.keys = keys
    self.name = name
    self.help = help
  }
}

/// The one table of keys: input, key bar, help and palette are all made from it.
///
/// Ctrl-S, Ctrl-Q, Ctrl-A, Ctrl-B and Ctrl-G stay free: terminals and multiplexers use them. Ctrl-C and Ctrl-Z reach
/// the program as signals as well, so that they work while it computes.
public struct KeyMap: Sendable {
  /// In the order of help.
  public let bindings: [Binding]
  /// What the keys of the fault menu are; for look-up.
  public let faultKeys: [FaultWay: Key]
  private let byKey: [Key: Action]
  private let byAction: [Action: Binding]

  public init(_ bindings: [Binding] = KeyMap.standard, faultKeys: [FaultWay: Key] = FaultWay.standardKeys) {
    self.bindings = bindings
    self.faultKeys = faultKeys
    var byKey: [Key: Action] = [:]
    var byAction: [Action: Binding] = [:]
    for binding in bindings {
      byAction[binding.action] = binding
      for key in binding.keys {
        let older = byKey.updateValue(binding.action, forKey: key)
        precondition(older == nil, "the key \(key.name) stands for two actions")
      }
    }
    self.byKey = byKey
    self.byAction = byAction
  }

  public func action(for key: Key) -> Action? { byKey[key] }
  public func binding(of action: Action) -> Binding? { byAction[action] }

  /// How hints write the key of an action; for one without a key, how the command palette finds it.
  func keyName(of action: Action) -> String {
    byAction[action]?.keys.first?.name ?? (byAction[.palette]?.keys.first?.name ?? "") + (byAction[action]?.name ?? "")
  }

  public static let standard: [Binding] = time + runs + looking + program

  /// Their standard keys are younger than settings files, which may have given them away.
  static let yielding: [Action] = [
    .sideBySide, .load, .nextView, .focusProblems, .whatIf, .matrix, .crashNow, .compareEdge, .restoreRule, .boundaries,
    .decide,
  ]

  private static let time: [Binding] = [
    Binding(.playPause, [.character(" ")], "play", "Play or pause the run"),
    Binding(.stepForward, [.character(".")], "step", "One step forward"),
    Binding(.stepBack, [.character(",")], "back", "One step back"),
    Binding(.nextNotable, [.character(">")], "next event", "Next effect, fault, violation or fork"),
    Binding(.previousNotable, [.character("<")], "prev event", "Previous effect, fault, violation or fork"),
    Binding(.nextChange, [.character("]")], "next change", "Next event of the selection"),
    Binding(.previousChange, [.character("[")], "prev change", "Previous event of the selection"),
    Binding(.firstStep, [.character("g"), .home], "start", "Go to the first step"),
    Binding(.tip, [.character("G"), .end], "end", "Go to the last step of the run"),
    Binding(.goToStep, [.character("t")], "go to", "Type a step or a time to go to"),
    Binding(.watch, [.character("w")], "watch", "Watch a value over the run, as in orders.waiting"),
    Binding(.bookmark, [.character("b")], "bookmark", "Set or remove a bookmark at this step"),
    Binding(.bookmarks, [.character("'")], "bookmarks", "List the bookmarks and go to one"),
    Binding(.viewBack, [.control("o")], "view back", "Return to the position before the last jump"),
    Binding(.viewForward, [.control("n")], "view forward", "Go forward again through your jumps"),
    Binding(.compare, [.character("D")], "diff", "Show what differs from another step or run"),
    Binding(.sideBySide, [.character("=")], "compare", "Play a second design side by side, under the same outage"),
    Binding(.faster, [.character("}")], "faster", "Play faster"),
    Binding(.slower, [.character("{")], "slower", "Play slower"),
  ]

  private static let runs: [Binding] = [
    Binding(.faultMenu, [.character("f")], "fault", "Inject a fault at the selection now, as a new run"),
    Binding(.crashNow, [.character("C")], "crash now", "Open the run of the crash that the map's last line names"),
    Binding(.nextMessage, [.character("p")], "message", "Select the next message in flight at the selection"),
    Binding(.faultList, [.character("F")], "faults", "List active and planned faults; heal one, or plan one"),
    Binding(.inputMenu, [.character("i")], "input", "Send one more trigger, timer or signal, as a new run"),
    Binding(.decide, [.character("A")], "answer", "Play the person or the model: pick an answer, as a new run"),
    Binding(.chooseNext, [.character("d")], "do next", "Choose what happens next, as a new run"),
    Binding(.scenarioMenu, [.character("S")], "scenario", "Run a scenario of the file, or the fault-free run"),
    Binding(.branchMenu, [.character("B")], "your runs", "Pick one of your runs (branches): name, delete, compare"),
    Binding(.lastBranch, [.character("~")], "last run", "Swap with the run looked at before"),
    Binding(.undo, [.character("u")], "undo", "Undo the last action and return to its step"),
    Binding(.redo, [.control("r")], "redo", "Redo the last undone action"),
    Binding(.explain, [.character("e")], "explain", "Show the steps that led to a violation or a wait"),
    Binding(.check, [.character("v")], "check", "Check the design with every fault; list the findings"),
    Binding(.load, [.character("U")], "load", "Find the sustainable load and metastable failures"),
    Binding(.whatIf, [.character("W")], "edit", "Edit the design: add, connect, protect, fix a problem"),
    Binding(.compareEdge, [.character("Y")], "call or queue?", "Compare an edge as a call, a queue and an event"),
    Binding(
      .restoreRule, [.character("!")], "restore the rule", "Rerun a log's counterexample with the rule that it lacks"),
    Binding(.shrink, [.character("R")], "shrink", "Reduce this run to the fewest faults that break it"),
  ]

  private static let looking: [Binding] = [
    Binding(.up, [.up, .character("k")], "up", "Select the item above, or the previous line"),
    Binding(.down, [.down, .character("j")], "down", "Select the item below, or the next line"),
    Binding(.left, [.left, .character("h")], "left", "Select the item to the left; in Time, step back"),
    Binding(.right, [.right, .character("l")], "right", "Select the item to the right; in Time, step forward"),
    Binding(.pageUp, [.pageUp], "page up", "Ten lines up"),
    Binding(.pageDown, [.pageDown], "page down", "Ten lines down"),
    Binding(.nextPlace, [.character("s")], "select next", "Select the next node or channel in the order of the file"),
    Binding(.nextEdge, [.character(";")], "next edge", "Select the next edge of the selected node or channel"),
    Binding(.open, [.enter], "open", "Open the selection or its log, go to a line, or try the fix"),
    Binding(.find, [.character("/")], "find", "Search this pane; in Events also kind:fault, at:pay"),
    Binding(.findNext, [.character("n")], "next match", "Go to the next match in this pane"),
    Binding(.findPrevious, [.character("N")], "prev match", "Go to the previous match in this pane"),
    Binding(.showMatches, [.character("&")], "only matches", "Hide or show events and lanes that do not match"),
    Binding(.listView, [.character("a")], "as list", "Switch between a list and the drawing or matrix"),
    Binding(
      .dimOthers, [.character("o"), .function(2)], "dim others", "Dim everything but the selection's neighbours"),
    Binding(.overlay, [.character("O")], "overlay", "Cycle the views of the map: run, coupling, safe to retry"),
    Binding(.matrix, [.character("X")], "outages", "Show who suffers from each outage, as a list or a matrix"),
    Binding(.boundaries, [.character("I")], "boundaries", "Outline the work that each reliable trigger repeats"),
    Binding(.nextView, [.character("V")], "views", "Next view: coupling, requests, load, replicas, outages"),
    Binding(.loadView, [], "load view", "Show the charts of the load"),
    Binding(.replicasView, [], "replicas", "Show the replicas of the selection's log"),
    Binding(.zoomIn, [.character("+")], "zoom in", "Show more about each node"),
    Binding(.zoomOut, [.character("-")], "zoom out", "Show less about each node"),
    Binding(.zoomFit, [.character("0")], "fit", "The highest zoom at which every node is visible"),
    Binding(.panLeft, [.character("H")], "pan left", "Move the view of the graph to the left"),
    Binding(.panDown, [.character("J")], "pan down", "Move the view of the graph down"),
    Binding(.panUp, [.character("K")], "pan up", "Move the view of the graph up"),
    Binding(.panRight, [.character("L")], "pan right", "Move the view of the graph to the right"),
    Binding(.minimap, [.character("m")], "map", "Show a minimap of a graph that does not fit"),
    Binding(.fold, [.character("c")], "fold", "Fold the selection's team into one box, or unfold it"),
    Binding(.lessAround, [.character("(")], "less around", "Show fewer nodes around the selection"),
    Binding(.moreAround, [.character(")")], "more around", "Show more nodes around the selection"),
    Binding(.enlargePane, [.character("z")], "enlarge", "Maximise or restore the focused pane"),
    Binding(.nextPane, [.tab], "next pane", "Focus the next pane"),
    Binding(.previousPane, [.backTab], "prev pane", "Focus the previous pane"),
    Binding(.focusGraph, [.character("1")], "graph", "Focus the graph"),
    Binding(.focusInspector, [.character("2")], "inspector", "Focus the inspector"),
    Binding(.focusTime, [.character("3")], "time", "Focus the timeline"),
    Binding(.focusLog, [.character("4")], "log", "Focus the logs that the selection has or uses"),
    Binding(.focusEvents, [.character("5")], "events", "Focus the events"),
    Binding(.focusLanes, [.character("6")], "lanes", "Focus the messages, drawn as arrows between lanes"),
    Binding(.focusProperties, [.character("7")], "properties", "Focus the properties"),
    Binding(.focusProgress, [.character("8")], "progress", "Focus the progress of every workflow"),
    Binding(.focusProblems, [.character("9")], "problems", "Focus the list of runs, at the worst problem"),
    Binding(.focusRuns, [], "runs", "Focus the list of runs"),
    Binding(.focusStory, [], "story", "Focus the story of this run"),
  ]

  private static let program: [Binding] = [
    Binding(.palette, [.character(":"), .control("p")], "commands", "Find a command by its name"),
    Binding(.help, [.character("?"), .function(1)], "help", "List the main keys that work now; Enter runs one"),
    Binding(.lesson, [.character("T")], "lesson", "Focus the lesson: answers, hints, next step"),
    Binding(.settings, [.character("P")], "settings", "Choose colours, characters, mouse and speed, and save them"),
    Binding(.export, [.character("x")], "export", "Save the design, this run or a pane to a file, or share it"),
    Binding(.copy, [.character("y")], "copy", "Copy a name, an event, a command or a pane"),
    Binding(.editSource, [.character("E")], "editor", "Open the selection, or its code, in your editor"),
    Binding(.reload, [.character("r")], "reload", "Reload the design from its file"),
    Binding(.mouse, [.character("M")], "mouse", "Turn the mouse on or off"),
    Binding(.redraw, [.control("l")], "redraw", "Draw the whole screen again"),
    Binding(.suspend, [.control("z")], "suspend", "Suspend the program; resume it with fg"),
    Binding(.close, [.character("q"), .escape], "quit", "Close what is open, then quit (Esc only closes)"),
    Binding(.quitNow, [.control("c")], "quit now", "Quit at once"),
    Binding(.quitKeepingScreen, [.character("Q")], "quit, keep", "Quit and leave the last screen as text"),
  ]
}

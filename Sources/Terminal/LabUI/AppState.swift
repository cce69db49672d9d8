import GraphDrawing
public import LabGraph
import Lessons
import LogBench
public import Primitives
public import ProgressGraph
import Results
public import Screen
public import Stepping
import Text

/// Everything the screen shows, as one value.
///
/// Owner: `update`. The session's part (`history`, `moment`) is replaced as a whole when the session moves.
public struct AppState: Sendable {
  @Boxed public private(set) var graph: Graph
  /// As the title names it.
  public let file: String
  public let seed: UInt64
  public internal(set) var glyphs: GlyphSet
  public let keys: KeyMap
  public var settings = Settings()
  /// Where settings are saved; nil where there is no such place.
  public var settingsFile: String?
  /// False where the terminal can show ASCII alone, whatever is chosen.
  public var showsUnicode = true
  /// False for a run that holds its design itself.
  public var isEditable = false
  /// True if the command line has changed the design.
  public var isAltered = false
  /// True while the design's file says something else than the lab runs.
  public internal(set) var isFileChanged = false
  /// Why the changed file cannot be loaded.
  var fileErrors: [Problem] = []
  /// Why the last change is not on the disk; said for as long as that is so.
  public var storageTrouble: String?
  @Boxed public var whatIf = WhatIfState()
  /// What was run from a menu, the latest first.
  var recent: [Action] = []
  /// Nil where nobody is taught.
  public internal(set) var lesson: LessonDesk?
  /// The rows of the dock, once its border was dragged.
  var dockRows: Int?
  /// Where the left button went down.
  var dragStart: Point?

  @Boxed public var history: LabHistory
  @Boxed public var moment: LabMoment

  public var width: Int
  public var height: Int
  public var focus: Pane = .graph
  /// The pane of the bottom strip that is visible where they share one place.
  public var bottom: Pane = .events
  public var isEnlarged = false
  /// The node or channel that the panes tell about; with an edge selected, the place it was reached from.
  public var selection: Edge.End { didSet { (selectedEdge, selectedMessage) = (nil, nil) } }
  /// Selecting a place gives it up.
  public internal(set) var selectedEdge: DrawnEdge?
  /// One of the messages on their way at the selection, by its code.
  public internal(set) var selectedMessage: String?
  /// In the Replicas view; nil follows the machine that orders.
  var selectedReplica: MachineID?
  public internal(set) var view = LabView.run
  @Boxed public var logView = LogViewState()
  @Boxed var map: MapState
  @Boxed var panes = PaneStates()
  public var playback = Playback()
  public var views = ViewHistory()
  public var find = ""
  /// Events and lanes leave out what does not match.
  public var showsMatchesOnly = false
  /// The last one takes the keys.
  public var layers: [Layer] = []
  /// The last message; the next key clears it.
  public var notice = ""
  /// What goes on beside the screen; empty while nothing does.
  public var busy = ""
  public var isMouseOn = true

  /// The nodes of each responsibility boundary, its owner first; nil while they are not outlined.
  var boundaries: [[NodeID]]?
  /// Nil until an overlay asks for it.
  @Boxed var coupling: CouplingState? = nil
  @Boxed var keptViews: KeptViews? = nil
  /// The inspector appears in the dock once the user has selected something.
  public var isInspecting = false
  @Boxed public internal(set) var problems = ProblemList()
  public var opening = Opening.over
  var storyDocking = StoryDocking.closed
  @Boxed var fixPreview: FixPreview? = nil
  /// The check of the previewed design, once it has finished.
  @Boxed var fixTally: ProblemTally? = nil
  /// Of the lab inside a `FixPreview`.
  @Boxed var shownFix: ShownFix? = nil
  /// The latest; it may be that of another step or node.
  var crashPreview: CrashPreview?
  /// Nil while one design has the screen.
  @Boxed public internal(set) var split: Split?
  /// Of the design at the right of a split screen: where its graph goes.
  var sideArea: Rect?
  /// What was typed and sent, the latest last.
  var sentPrompts: [Prompt] = []
  let machineNames: MachineNames
  let edges: [Edge]

  /// - Parameter graph: has at least one node, or is a log alone.
  public init(
    graph: Graph, file: String, seed: UInt64, history: LabHistory, moment: LabMoment, glyphs: GlyphSet,
    keys: KeyMap = KeyMap(), width: Int, height: Int
  ) {
    precondition(!graph.nodes.isEmpty || graph.logAlone != nil, "a design has at least one node")
    self.graph = graph
    self.file = file
    self.seed = seed
    self.history = history
    self.moment = moment
    self.glyphs = glyphs
    self.keys = keys
    self.width = width
    self.height = height
    selection = graph.logAlone == nil ? .node(graph.workflow.start ?? NodeID(0)) : .channel(ChannelID(0))
    // The inspector has the spans of a run that was fitted to a trace.
    isInspecting = history.seen != nil && LabLayout.hasRoomForInspector(width)
    (machineNames, edges) = (MachineNames(graph), graph.edges())
    map = MapState(of: graph)
    if let alone = graph.logAlone {
      view = .replicas
      logView.missingRule = BenchRecipe(alone.recipe)?.missingRule
    }
    if !look.extent.groups.isEmpty {
      notice = "\(scene.whole.boxes.count) nodes and channels are folded into \(scene.folding.shown.boxes.count) boxes"
    }
    refreshDrawing()
  }

  /// Makes the drawing anew if the space for it or the look has changed.
  mutating func refreshDrawing() {
    let older = drawing
    map.refresh(for: self)
    if drawing != older { keepSelectionVisible() }
  }

  mutating func keepSelectionVisible() { map.show(selection, on: canvas) }

  var look: GraphLook { map.look }
  var scene: GraphScene { map.scene }
  var drawing: Drawing? { scene.drawing }

  /// Where the drawing goes; nil while its pane is not visible.
  func graphSpace(within pane: Rect?) -> Rect? { (sideArea ?? pane).map { $0.cut(bottom: 1).1 } }

  var canvas: GraphCanvas? { canvas(in: LabLayout(self)) }

  func canvas(in layout: LabLayout) -> GraphCanvas? {
    guard let drawing, let space = graphSpace(within: layout.inside(.graph)) else { return nil }
    return GraphCanvas(drawing: drawing, area: space, pan: look.pan)
  }

  var graphState: GraphState {
    let state = GraphState(graph, at: moment, scene: scene, look: look, glyphs: glyphs, selection: selection)
    (state.selectedEdge, state.selectedFlight, state.overlay) = (selectedEdge, selectedFlight, overlay)
    (state.losses, state.playhead, state.spinner) = (history.losses, playhead, spinner)
    (state.path, state.story, state.edited) = (explainedPath, storySteps, editedPlaces)
    state.lineMarks = panes.story.marks(at: moment.step)
    state.request = requestProgress
    state.showsLogs = showsLogs
    state.boundaries = boundaries ?? []
    state.stepsPerSecond = playback.isPlaying ? playback.stepsPerSecond : 0
    return state
  }

  /// How long to wait for input before a tick is due; nil while nothing moves.
  public var frameMilliseconds: Int? {
    playback.isPlaying ? playback.frameMilliseconds : previewScreen?.frameMilliseconds
  }

  public var size: ScreenSize { ScreenSize(width: width, height: height) }

  /// Nodes in the order of the file, then channels.
  public var places: [Edge.End] { graph.nodeIDs.map { .node($0) } + graph.channelIDs.map { .channel($0) } }

  public func name(of place: Edge.End) -> String { graph.name(of: place) }

  /// Replicas matter only to someone who has named a protocol, is being taught, or has asked for them.
  var showsLogs: Bool { history.namesProtocol || lesson != nil || bottom == .log || view == .replicas }

  /// The pane that the narrow sizes show alone.
  public var single: Pane { focus == .time ? .graph : focus }
}

/// The rungs of the size ladder.
public enum ScreenSize: Comparable, Sendable {
  /// Below 40x10: three lines.
  case tiny
  /// 40x10 and up: one pane; the graph is a list.
  case small
  /// 60x16 and up: one pane and the timeline.
  case narrow
  /// 80x24 and up: graph, timeline and dock; from 100 columns on, the problems too.
  case standard
  /// 140x40 and up: the same panes, with a larger dock.
  case full

  public init(width: Int, height: Int) {
    self =
      if width < 40 || height < 10 { .tiny } else if width < 60 || height < 16 {
        .small
      } else if width < 80
        || height < 24
      { .narrow } else if width < 140 || height < 40 { .standard } else { .full }
  }
}

import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
import Screen
import Tracing

/// What one pane remembers, and what its keys do.
///
/// A pane only reads the lab. To change anything but itself, it returns a request.
protocol PaneState: Sendable {
  mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest]
  func draw(_ lab: AppState, into grid: inout Grid, in area: Rect)
  /// The lines that hold the text of the search, ascending.
  func matches(in lab: AppState) -> [Int]
  /// The line from which a search goes on.
  func cursor(in lab: AppState) -> Int
}

/// A key or a click, after the key map has translated it.
enum PaneInput {
  /// Up or down by this many lines.
  case scroll(Int)
  /// Left (-1) or right (1).
  case shift(Int)
  /// To one of `matches`.
  case jump(to: Int)
  case open
  case click(Point)

  var direction: Direction? {
    switch self {
    case .scroll(let rows): rows < 0 ? .up : .down
    case .shift(let sign): sign < 0 ? .left : .right
    case .jump, .open, .click: nil
    }
  }
}

enum PaneRequest {
  case command(Command)
  case action(Action)
  /// Stops playback at a step, if there is one.
  case seek(Int?)
  case show(LabPoint)
  /// Selects something, and scrolls the map to it.
  case select(Selection)
  /// Selects the next (1) or previous (-1) edge of the selection.
  case selectEdge(Int)
  case selectReplica(MachineID)
  case openRun(RunID)
  case pass(PaneInput, to: Pane)
  case notice(String)
}

/// The states of all panes but the main one.
struct PaneStates: Sendable {
  var inspector = InspectorPane.State()
  var time = TimelinePane.State()
  var log = LogPane.State()
  var events = EventsPane.State()
  var lanes = LanesPane.State()
  var properties = PropertiesPane.State()
  var progress = ProgressPane.State()
  var runs = RunsPane()
  var story = StoryState()
}

extension Int {
  /// The nearest position in a list of this length.
  func clamped(toCount count: Int) -> Int { Swift.max(0, Swift.min(self, count - 1)) }
}

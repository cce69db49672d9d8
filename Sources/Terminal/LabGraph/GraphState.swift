package import GraphDrawing
import LabEngine
package import Primitives
package import ProgressGraph
package import Results
package import Screen
package import Stepping
package import Tracing

/// The simulation and view state needed to draw one frame of the graph pane. A class, since the pane's parts share it.
package final class GraphState {
  let graph: Graph
  let moment: LabMoment
  let scene: GraphScene
  let look: GraphLook
  let glyphs: GlyphSet
  let selection: Edge.End
  package var selectedEdge: DrawnEdge?
  package var selectedFlight: Flight?
  /// The analysis view, such as coupling, that is drawn over the graph; nil while the boxes show their run state.
  package var overlay: OverlayView?
  /// The request whose progress the boxes show.
  package var request: RequestProgress?
  /// The messages that are lost during the displayed run, ordered by the simulation step at which each is lost.
  package var losses: [Passage] = []
  /// The places of an explanation's lines, in order. They are numbered from 1, and the links between them are lit.
  package var path: [Edge.End] = []
  /// What that explanation is about; nil without one.
  package var story: StorySteps?
  /// By line of that story: how it has gone, or that it has yet to happen.
  package var lineMarks: [StepMark] = []
  /// False hides the replicas of logs, unless one has failed.
  package var showsLogs = true
  /// The nodes of each responsibility boundary that is outlined, its owner first.
  package var boundaries: [[NodeID]] = []
  /// The nodes and channels with pending edits.
  package var edited: [Edge.End] = []
  /// The playback position: the current simulation step plus the fraction of that step that has been animated.
  package var playhead = 0.0
  /// The playback speed in simulation steps per second; 0 while playback is paused.
  package var stepsPerSecond = 0
  /// The activity indicator's current symbol; nil without animation.
  package var spinner: Unicode.Scalar?
  /// Read once a frame, because it takes a pass over the trace.
  private(set) lazy var stepsDoneOnce = moment.stepsDoneOnce
  private(set) lazy var rows = moment.rows(for: story?.rowKeys ?? [])

  /// Beside a story, only the rows that its requests use, those of its lines first.
  var legendRows: [RowPicture] { story.map { $0.rows.filter(rows.indices.contains).map { rows[$0] } } ?? rows }

  package init(
    _ graph: Graph, at moment: LabMoment, scene: GraphScene, look: GraphLook, glyphs: GlyphSet, selection: Edge.End
  ) {
    (self.graph, self.moment, self.scene) = (graph, moment, scene)
    (self.look, self.glyphs, self.selection) = (look, glyphs, selection)
  }
}

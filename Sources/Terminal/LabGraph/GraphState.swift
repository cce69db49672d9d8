package import LabEngine
package import ProgressGraph
package import Screen
package import Stepping

/// The lab state that the graph pane reads for one frame. It is a class because all parts of the pane share it.
package final class GraphState {
  let graph: Graph
  let moment: LabMoment
  let scene: GraphScene
  let look: GraphLook
  let glyphs: GlyphSet
  let selection: Edge.End
  package var selectedEdge: DrawnEdge?
  package var selectedFlight: Flight?
  /// The active overlay; nil while the boxes show their state.
  package var overlay: OverlayView?
  /// The messages lost in this branch, ordered by the step at which they end.
  package var losses: [Passage] = []
  /// The current step plus the fraction of it that has been played.
  package var playhead = 0.0
  /// The playback speed; 0 while playback is paused.
  package var stepsPerSecond = 0
  /// The activity indicator's current symbol; nil without animation.
  package var spinner: Unicode.Scalar?

  package init(
    _ graph: Graph, at moment: LabMoment, scene: GraphScene, look: GraphLook, glyphs: GlyphSet, selection: Edge.End
  ) {
    (self.graph, self.moment, self.scene) = (graph, moment, scene)
    (self.look, self.glyphs, self.selection) = (look, glyphs, selection)
  }
}

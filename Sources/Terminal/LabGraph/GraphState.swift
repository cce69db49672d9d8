package import LabEngine
package import ProgressGraph
package import Screen
package import Stepping

/// What the graph pane reads of the lab's state for one frame. A class, because every part of the pane refers to it.
package final class GraphState {
  let graph: Graph
  let moment: LabMoment
  let scene: GraphScene
  let look: GraphLook
  let glyphs: GlyphSet
  let selection: Edge.End
  package var selectedEdge: DrawnEdge?
  package var selectedFlight: Flight?
  /// Nil where the boxes show their state.
  package var overlay: OverlayView?
  /// The messages that the branch loses, in the order of their ends.
  package var losses: [Passage] = []
  /// The step, and the share of it that has been played.
  package var playhead = 0.0
  /// 0 while playback is paused.
  package var stepsPerSecond = 0
  /// Nil without animation.
  package var spinner: Unicode.Scalar?

  package init(
    _ graph: Graph, at moment: LabMoment, scene: GraphScene, look: GraphLook, glyphs: GlyphSet, selection: Edge.End
  ) {
    (self.graph, self.moment, self.scene) = (graph, moment, scene)
    (self.look, self.glyphs, self.selection) = (look, glyphs, selection)
  }
}

import LabEngine
import LabGraph
public import Primitives
import ProgressGraph
import Screen
import SessionText
public import Stepping

/// "What if it crashed now?", below the map.
extension AppState {
  /// The selected node if it is one of the design's own, or else the one that has the request.
  var crashTarget: NodeID? {
    guard graph.logAlone == nil, moment.step < history.tip else { return nil }
    var target = progressWords?.worker
    if case .node(let node) = selection, ![.client, .external].contains(graph[node].kind) { target = node }
    return target.flatMap { $0.index < moment.nodes.count && moment[.node($0)].health != .crashed ? $0 : nil }
  }

  /// A lesson may ask the learner to guess the answer, and under load each step would wait for it.
  private var previewedNode: NodeID? {
    let isShown = view == .run && split == nil && !focus.isAboutProblems && !playback.isPlaying
    return isShown && !hidesFuture && !isInChallenge && history.load == nil ? crashTarget : nil
  }

  private var currentPreview: CrashPreview? {
    crashPreview.flatMap { $0.node == previewedNode && $0.point == currentView.point ? $0 : nil }
  }

  /// The node whose crash has yet to be run for this screen.
  public var missingPreview: NodeID? { currentPreview == nil ? previewedNode : nil }

  /// For a screen without a terminal loop.
  public mutating func previewCrash(in session: LabSession) {
    if let node = missingPreview { crashPreview = session.previewCrash(of: node) }
  }

  /// The longest form first; empty until the crash has been run.
  var crashLines: [StyledLine] {
    guard let preview = currentPreview else { return [] }
    let ending = preview.ending
    let style = Style(ending?.isClean == true ? .good : ending?.failures.isEmpty == false ? .bad : .warning)
    let name = graph[preview.node].name
    let offer = StyledLine.Piece("  \(keys.keyName(of: .crashNow)) shows it", Style(.accent))
    return preview.outcomes.map {
      StyledLine(pieces: [.init("Crash \(name) now, for 1s: ", .plain), .init($0 + ".", style), offer])
    } + preview.outcomes.suffix(1).map { StyledLine(pieces: [.init("Crash \(name): ", .plain), .init($0, style)]) }
  }
}

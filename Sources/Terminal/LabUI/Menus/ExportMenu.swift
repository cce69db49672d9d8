import ProgressGraph
public import Screen

/// What can be taken out of the lab, into a file of the current folder.
public enum Export: String, CaseIterable, Sendable {
  case designMermaid, designPicture, designDot
  case runMermaid, runPicture, runTrace, runStates
  case runFile, token, recording, page
  case paneText, panePicture

  fileprivate var menuLine: (key: Unicode.Scalar, label: String) {
    switch self {
    case .designMermaid: ("m", "the design as a Mermaid flowchart")
    case .designPicture: ("g", "the design as a picture (SVG)")
    case .designDot: ("d", "the design for Graphviz (DOT)")
    case .runMermaid: ("e", "this run as a Mermaid sequence diagram")
    case .runPicture: ("l", "this run as a picture with lanes (SVG)")
    case .runTrace: ("p", "this run for Perfetto, on a timeline (trace)")
    case .runStates: ("i", "the states of this run (ITF)")
    case .runFile: ("r", "this run as you see it, for a colleague (JSON)")
    case .token: ("t", "this run as a token to paste and share")
    case .recording: ("a", "this run as it plays on this screen (asciicast)")
    case .page: ("b", "this run as a page that plays in a browser (HTML)")
    case .paneText: ("w", "the focused pane as text")
    case .panePicture: ("s", "the focused pane as a picture (SVG)")
    }
  }
}

extension AppState {
  func exportMenu() -> Menu {
    let exports: [Export] = graph.logAlone == nil ? Export.allCases : [.recording, .page, .paneText, .panePicture]
    let items = exports.map { export in
      Menu.Item(
        key: .character(export.menuLine.key), label: export.menuLine.label,
        detail: "writes a new file in the current folder", effect: .command(.export(export)))
    }
    return Menu(title: "Export", items: items)
  }

  /// The focused pane as it is drawn, without what lies over it.
  public func focusedPane() -> Grid {
    var state = self
    state.layers = []
    guard size > .tiny, let area = LabLayout(state)[focus] else { return state.frame() }
    return state.frame().cropped(to: area)
  }
}

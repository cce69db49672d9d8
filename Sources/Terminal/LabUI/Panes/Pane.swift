import Text

/// The panes, by the digit that focuses them.
public enum Pane: Int, CaseIterable, Sendable {
  case graph = 1
  case inspector = 2
  case time = 3
  case log = 4
  case events = 5
  case lanes = 6
  case properties = 7
  case progress = 8
  /// The list of runs, beside their story.
  case problems = 9
  /// The same list for a log alone, which has no story pane.
  case runs = 10
  case story = 11

  var title: String { "\(self == .problems ? .runs : self)".capitalizedFirst }

  /// A log alone has no work to show in the others.
  static let ofLogAlone: [Pane] = [.graph, .time, .log, .events, .properties, .runs]

  /// These two work as one: the story is that of the selected run.
  public var isAboutProblems: Bool { self == .problems || self == .story }

  /// Shares the strip at the bottom with others.
  var isInStrip: Bool {
    switch self {
    case .log, .events, .lanes, .properties, .progress: true
    case .graph, .inspector, .time, .problems, .runs, .story: false
    }
  }
}

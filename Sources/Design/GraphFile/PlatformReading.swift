public import Primitives

/// What reading infrastructure files tells beside the graph.
public struct PlatformReading: Sendable {
  /// An overlay says what must hold.
  public var hasGoals: Bool
  /// Sorted by place.
  public var remarks: [PlatformRemark]

  package init(hasGoals: Bool, remarks: [PlatformRemark]) {
    self.hasGoals = hasGoals
    self.remarks = remarks
  }
}

/// A note, or a finding about something that the graph has no word for, such as a filter.
public struct PlatformRemark: Sendable {
  /// A rule or an anomaly; nil for a note.
  public var code: String?
  public var isError = false
  public var isGuess = false
  /// Something of the files is missing in the design.
  public var isOmission = false
  /// The node or channel that it is about.
  public var subject = ""
  public var names: [String] = []
  public var message: String
  public var hint: String?
  public var span = SourceSpan.fileStart

  package init(
    code: String? = nil, isError: Bool = false, isGuess: Bool = false, isOmission: Bool = false, subject: String = "",
    names: [String] = [], message: String, hint: String? = nil, span: SourceSpan = .fileStart
  ) {
    self.code = code
    self.isError = isError
    self.isGuess = isGuess
    self.isOmission = isOmission
    self.subject = subject
    self.names = names
    self.message = message
    self.hint = hint
    self.span = span
  }
}

/// Where a value of a design comes from.
public enum Origin: Sendable {
  case fact, providerDefault, guess
}

extension SourceMap {
  public func origin(of step: StepID) -> Origin { steps[step.index].origin }

  /// Nil where the design has no value at this path.
  public func origin(at path: [String]) -> Origin? {
    path.reduce(Optional(root)) { $1 == "0" ? $0?.elements?.first : $0?[$1] }?.origin
  }

  /// The name under which the overlay speaks of a node or channel; nil where it does not.
  public func span(inOverlay section: String, _ name: String) -> SourceSpan? {
    overlay[section]?.pair(name).map { source.span(of: $0.key) }
  }

  /// Whether `expect` spells out this name.
  public func expects(_ name: String) -> Bool { root["expect"]?.texts.contains(name) ?? false }

  /// Why `tolerate` accepts an anomaly of one of these names; nil where it does not.
  public func reason(toTolerate code: String, of names: [String]) -> String? {
    root.all("expect", "tolerate").first {
      $0["anomaly"]?.text == code && $0["of"]?.text.map(names.contains) ?? true
    }?["because"]?.text
  }
}

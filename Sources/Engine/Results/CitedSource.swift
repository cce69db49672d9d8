/// One citation of a design, and how its code compares with the lock.
public struct CitedSource: Equatable, Codable, Sendable {
  public enum State: String, Codable, Sendable {
    case confirmed, changed, gone, unconfirmed
  }

  /// As the design has it.
  public let source: String
  public let span: SourceSpan
  /// Nil if it is gone.
  public let location: CodeLocation?
  public let state: State

  package init(source: String, span: SourceSpan, location: CodeLocation?, state: State) {
    (self.source, self.span, self.location, self.state) = (source, span, location, state)
  }
}

/// What breaks if a step in changed code has lost one of its safeguards, as a run has shown.
public struct Dependence: Equatable, Codable, Sendable {
  /// The subject of its finding.
  public let place: String
  /// The key of the safeguard, such as `key` or `tx`.
  public let safeguard: String
  /// The step's label.
  public let step: String
  /// Names from `GraphReport.expectations`.
  public package(set) var breaks: [String]
  public let violation: ViolationReport

  package init(place: String, safeguard: String, step: String, breaks: [String], violation: ViolationReport) {
    (self.place, self.safeguard, self.step, self.breaks, self.violation) = (place, safeguard, step, breaks, violation)
  }
}

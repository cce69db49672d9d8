/// The outcome of a run under one version of the program.
public struct RunOutcome: Equatable, Codable, Sendable {
  public var engine: String
  /// The run's result as text: `clean`, or its anomalies; nil if read from a `headway.session/1` file, which lacks it.
  public var outcome: String?
  public var steps: Int

  public init(engine: String, outcome: String?, steps: Int) {
    (self.engine, self.outcome, self.steps) = (engine, outcome, steps)
  }

  public init(engine: String, codes: [String], steps: Int) {
    self.init(engine: engine, outcome: codes.isEmpty ? "clean" : codes.joined(separator: " + "), steps: steps)
  }

  /// A summary such as `DUP charge in 54 steps with 0.1.0`.
  public var words: String { "\(outcome.map { "\($0) in " } ?? "")\(steps) steps with \(engine)" }
}

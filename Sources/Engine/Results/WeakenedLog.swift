/// A log that leaves out a rule of its protocol, because the file says so: whatever a run over it shows, it does not
/// show of the protocol.
public struct WeakenedLog: Equatable, Codable, Sendable {
  /// `orders`, `pay/journal`.
  public var log: String
  public var runs: String
  /// As the bench names them: `persist_vote=false`.
  public var knobs: [String]

  public init(log: String, runs: String, knobs: [String]) {
    self.log = log
    self.runs = runs
    self.knobs = knobs
  }

  /// `orders persist_vote=false`
  public var words: String { "\(log) \(knobs.joined(separator: " "))" }
}

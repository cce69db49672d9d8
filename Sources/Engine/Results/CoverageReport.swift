/// What a search has reached of what there is.
public struct CoverageReport: Equatable, Codable, Sendable {
  public struct Part: Equatable, Codable, Sendable {
    /// `nodes`, `edges`, `steps`, `halfPoints`, `faultKinds`.
    public var name: String
    public var reached: Int
    public var total: Int
    /// The names of what was not reached, in the order of the file.
    public var missing: [String]

    public init(name: String, reached: Int, total: Int, missing: [String]) {
      self.name = name
      self.reached = reached
      self.total = total
      self.missing = missing
    }
  }
  public var parts: [Part]

  public init(parts: [Part]) { self.parts = parts }
}

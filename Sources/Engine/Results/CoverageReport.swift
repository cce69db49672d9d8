package import ProgressGraph

/// The coverage of a search: how much of the design it reached.
public struct CoverageReport: Equatable, Codable, Sendable {
  public struct Part: Equatable, Codable, Sendable {
    /// The kind of item that is counted: `nodes`, `edges`, `steps`, `halfPoints` or `faultKinds`.
    public var name: String
    public var reached: Int
    public var total: Int
    /// The names of the items (such as nodes or steps) that no run of the search reached, in file order.
    public var missing: [String]

    public init(name: String, reached: Int, total: Int, missing: [String]) {
      self.name = name
      self.reached = reached
      self.total = total
      self.missing = missing
    }
  }
  public var parts: [Part]
  /// The steps that only runs with a fault have reached, in file order. It takes a second fault to break them.
  public var afterFault: [String] = []
  /// The faults that struck in some run. The crash of a replica does not count as a crash.
  package var injected: [FaultKeyword] = []

  public init(parts: [Part]) { self.parts = parts }
}

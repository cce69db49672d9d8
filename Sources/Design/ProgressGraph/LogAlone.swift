/// A log that runs without a design, on the machines of `headway log` (Sources/Terminal/README.md#a-log-alone).
///
/// Its graph has one channel, no broker and no node, so these machines keep their numbers.
public final class LogAlone: Hashable, Sendable {
  /// The text of a `BenchRecipe`.
  public let recipe: String
  public let machines: [String]
  /// As `persist_vote=false`.
  public let weakened: [String]
  /// A `StandaloneLog`, which this layer cannot name.
  public let bench: any Sendable

  public init(recipe: String, machines: [String], weakened: [String], bench: any Sendable) {
    self.bench = bench
    (self.recipe, self.machines, self.weakened) = (recipe, machines, weakened)
  }

  public static func == (left: LogAlone, right: LogAlone) -> Bool { left.recipe == right.recipe }
  public func hash(into hasher: inout Hasher) { hasher.combine(recipe) }
}

extension Graph {
  /// Nil for a design.
  public var logAlone: LogAlone? { nodes.isEmpty ? channels.first?.log?.alone : nil }
}

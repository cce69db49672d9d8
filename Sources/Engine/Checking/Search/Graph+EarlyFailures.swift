package import ProgressGraph

extension Graph {
  /// A smaller design is checked so soon that its first failure would only flash by.
  private static let stepsOfApplication = 24

  /// Whether its failures are worth showing before its check ends. Those of a template are weighed only afterwards.
  package var showsFailuresEarly: Bool { steps.count >= Self.stepsOfApplication && !isOnPlatform }
}

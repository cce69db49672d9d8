/// The generated part of `docs/coupling.md`: every metric, printed from its own card.
public enum CouplingPage {
  public static var text: String {
    MetricTheme.allCases.map { theme in
      "### \(theme.rawValue)\n\n| metric | what it measures |\n|---|---|\n"
        + cards.filter { $0.theme == theme }.map { "| \($0.id) \($0.title) | \($0.definition) |\n" }.joined()
    }.joined(separator: "\n")
  }

  /// In the order of their numbers.
  public static let cards: [MetricCard] = [
    TemporalCoupling.card, TemporalCouplingIndex.card, BlastRadius.card, DelayedBlastRadius.card,
    PathAvailability.card, Acceptance.card, SynchronousDepth.card, SlowestAnswer.card, RetryAmplification.card,
    DirectRatio.card, ReliableRoots.card, ResponsibilityBoundary.card, ProgressabilityGap.card, EfferentCoupling.card,
    AfferentCoupling.card, Instability.card, SchemaDebt.card, CrossTeamCoupling.card, Cycles.card,
    OrchestratorScope.card, SinglePoints.card, CompletionTracking.card, FanOut.card, EffectExposure.card,
    ParkingPlaces.card, Freshness.card, Copies.card, PlanePosition.card,
  ]
}

/// Every metric, for `explain` and the manual.
public enum CouplingPage {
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

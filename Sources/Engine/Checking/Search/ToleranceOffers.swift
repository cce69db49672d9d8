public import LabEngine
import Primitives
import ProgressGraph
public import Results

extension ViolationReport {
  /// True if all its runs need a fault that a team may well decide to live with.
  public var needsRareFault: Bool {
    let rare: [FaultCondition] = [.longOutage, .fault(.poison), .fault(.duplicate), .fault(.skew)]
    return !breaksRidesOut && conditions?.allSatisfy(rare.contains) == true
  }
}

extension GraphReport {
  /// No trial begins after this many actions; about a second.
  private static let mostTrialActions = 1_500_000

  /// Gives each failure that only rare faults cause the narrowest tolerance that accepts its runs, and no other
  /// failure. The search need not be complete.
  public mutating func offerTolerances(
    of loaded: LoadedGraph, _ options: CheckOptions, pace: @escaping @Sendable () -> Pace
  ) {
    guard let graph = loaded.graph, let found = search?.violations else { return }
    var trial = ToleranceTrial(graph, options.run, pace: pace)
    let failures = found.filter { !$0.isDeclared && $0.isEvidence != true && !$0.breaksRidesOut }
    for variants in failures.grouped(by: \.failure) where variants.contains(where: { !$0.isKnown }) {
      guard trial.actions < Self.mostTrialActions, pace() == .goOn else { return }
      let offer = trial.narrowest(accepting: variants, sparing: failures.filter { $0.failure != variants[0].failure })
      for position in found.indices where found[position].failure == variants[0].failure {
        if !found[position].breaksRidesOut { search?.violations[position].offer = offer }
      }
    }
  }
}

extension Problem {
  /// The merged violations with another code or subject. Each needs a tolerance of its own.
  package var otherFailures: [Problem] {
    merged.filter { other in
      guard let found = other.violation, !found.isDeclared else { return false }
      return found.failure != violation?.failure
    }
  }

  /// The entries for `tolerate` that accept all of it; empty if one of its failures has none.
  package var toleranceOffers: [ToleranceOffer] {
    let offers = ([self] + otherFailures).map(\.violation?.offer)
    return offers.contains(nil) ? [] : offers.compactMap(\.self).withoutRepeats
  }
}

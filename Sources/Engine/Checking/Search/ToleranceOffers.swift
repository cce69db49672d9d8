import GraphFile
import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Searching
import Synchronization

/// A search of a design with further tolerances (docs/expectations-reference.md#accepting-a-risk).
///
/// The runs of the unedited design are not enough: a search lets a long fault stand for the shorter ones, until a
/// tolerance tells them apart.
package struct ToleranceTrial {
  package typealias Entry = (violation: ViolationReport, offer: ToleranceOffer)

  private let search: SearchReport?
  fileprivate var actions: Int { search?.actions ?? 0 }

  package init(
    _ entries: [Entry], in loaded: LoadedGraph, _ checked: CheckOptions, mostRuns: Int,
    pace: @escaping @Sendable () -> Pace
  ) {
    var decoded = loaded.decoded
    decoded.graph = entries.reduce(loaded.graph) { $0?.tolerating($1.offer) }
    let edited = LoadedGraph(file: loaded.file, graph: decoded.graph, diagnostics: [], decoded: decoded)
    var options = checked
    // A tolerance only adds lengths of single faults, so longer searches are repeated only for what they alone show.
    if entries.allSatisfy(\.violation.needsOnlyUsualSearch) {
      options.faults = min(checked.faults, 1)
      options.seeds = 0
      options.isFinal = false
      options.isExhaustive = false
    }
    options.isTraced = false
    options.omittedScenarios = Set(edited.graph?.scenarios.map(\.name) ?? [])
    let areAllRefuted = Atomic(false)
    let observer = FindingsObserver { found in
      guard entries.allSatisfy({ found.contains(where: $0.violation.isSameFailure) }) else { return }
      areAllRefuted.store(true, ordering: .relaxed)
    }
    let report = Lab.check(edited, options, onFindings: observer) { progress in
      areAllRefuted.load(ordering: .relaxed) || progress.tried > mostRuns ? .stop : pace()
    }
    search = report.search
  }

  /// The variants of the failure that the search still shows.
  package func remains(of violation: ViolationReport) -> [ViolationReport] {
    search?.violations.filter { $0.isSameAnomaly(as: violation) && !$0.breaksRidesOut } ?? []
  }

  fileprivate func accepts(_ violation: ViolationReport) -> Bool {
    search?.isComplete == true && remains(of: violation).isEmpty
  }
}

extension ViolationReport {
  fileprivate var needsOnlyUsualSearch: Bool { faults.withoutHolds.count <= 1 && isRandom == nil && path == nil }

  /// Adds the conditions of other variants of its failure, since an entry cannot tell them apart.
  package func covering(_ variants: [ViolationReport]) -> ViolationReport {
    var whole = self
    whole.conditions = variants.map(\.conditions).reduce(conditions, FaultCondition.union)
    return whole
  }

  /// True if all its runs need a fault that a team may well decide to live with.
  public var needsRareFault: Bool {
    let rare: [FaultCondition] = [.longOutage, .fault(.poison), .fault(.duplicate), .fault(.skew)]
    return !breaksRidesOut && conditions?.allSatisfy(rare.contains) == true
  }

  /// The narrowest tolerance that ends this violation in its run; nil if everyday faults show it, or none does.
  public func narrowestTolerance(in loaded: LoadedGraph, _ options: RunOptions, pace: () -> Pace) -> ToleranceOffer? {
    guard needsRareFault, let conditions, let graph = loaded.graph, let plan = Lab.plan(of: self, in: loaded) else {
      return nil
    }
    func failures(with offer: ToleranceOffer?) -> [FailureID]? {
      let deployment = Deployment(offer.map(graph.tolerating) ?? graph, logs: options.logs.deployed)
      var run = Execution(
        deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed ?? options.seed)
      run.finishSkippingLoops(pace: pace)
      guard run.isComplete else { return nil }
      return SearchTally.findings(in: run.judgement).filter { !$0.breaksRidesOut }.map {
        FailureID($0.code, $0.subject(in: deployment.graph))
      }
    }
    let own = failure
    guard let before = failures(with: nil), before.contains(own) else { return nil }
    let subjects: [String?] = names.filter(graph.canTolerate)
    let offers =
      subjects.map { ToleranceOffer(anomaly: code, subject: $0, under: conditions) }
      + subjects.map { ToleranceOffer(anomaly: nil, subject: $0, under: conditions) }
      + [code, nil].map { ToleranceOffer(anomaly: $0, subject: nil, under: conditions) }
    // An entry that is too narrow can leave the same missing effect to be reported under another name.
    return offers.first { failures(with: $0)?.allSatisfy { $0 != own && before.contains($0) } == true }
  }
}

extension GraphReport {
  /// Each takes a few runs, and no report lists more.
  private static let mostOffers = 30

  /// No trial begins after this many actions, or as many as the check took; about a second.
  private static let leastTrialActions = 1_500_000

  /// Gives each failure that only rare faults cause a tolerance, if a search with that entry no longer shows it.
  public mutating func offerTolerances(
    of loaded: LoadedGraph, _ options: CheckOptions, pace: @escaping @Sendable () -> Pace
  ) {
    guard let checked = search, checked.isComplete else { return }
    let open = checked.violations.enumerated().filter { !$1.isDeclared && $1.needsRareFault }.prefix(Self.mostOffers)
    let candidates = open.compactMap { position, violation -> (position: Int, entry: ToleranceTrial.Entry)? in
      let whole = violation.covering(checked.violations.filter(violation.isSameFailure))
      return whole.narrowestTolerance(in: loaded, options.run, pace: pace).map { (position, (violation, $0)) }
    }
    var actionsLeft = max(checked.actions, Self.leastTrialActions)
    for batch in candidates.grouped(by: { Batch($0.entry) }) where actionsLeft > 0 {
      // The further lengths seldom double the runs.
      let trial = ToleranceTrial(
        batch.map(\.entry), in: loaded, options, mostRuns: 4 * checked.runs + 1_000, pace: pace)
      actionsLeft -= trial.actions
      for (position, entry) in batch where trial.accepts(entry.violation) {
        search?.violations[position].offer = entry.offer
      }
    }
  }

  /// Entries with the same `under` share a search if each names just its own failure, since none then needs another.
  private struct Batch: Hashable {
    let under: [FaultCondition]
    let soleOffer: ToleranceOffer?

    init(_ entry: ToleranceTrial.Entry) {
      let isExact = entry.offer.anomaly == entry.violation.code && entry.offer.subject == entry.violation.subject
      under = entry.offer.under
      soleOffer = isExact ? nil : entry.offer
    }
  }
}

extension Graph {
  /// True for a name that `of` takes.
  fileprivate func canTolerate(_ name: String) -> Bool {
    node(named: name) != nil || channel(named: name) != nil
      || (rows.map(\.name) + steps.compactMap(\.effect)).contains { self[$0] == name }
  }

  fileprivate func tolerating(_ offer: ToleranceOffer) -> Graph {
    var graph = self
    if let name = offer.subject, !names.contains(name) { graph.names.append(name) }
    let subject = offer.subject.flatMap(graph.names.firstIndex(of:)).map { NameID($0) }
    graph.expectations.tolerate.append(.init(anomaly: offer.anomaly, subject: subject, under: offer.under, because: ""))
    return graph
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

import GraphNodes
package import LabEngine
import Primitives
package import ProgressGraph
import Properties
package import Results
import Searching

/// Tries entries for `tolerate` by replaying the failing runs of a check
/// (Sources/Engine/Checking/README.md#suggested-tolerances).
package struct ToleranceTrial {
  /// A run, and what breaks an expectation in it.
  private struct Replayed {
    let run: Run
    let failures: [FailureID]
    /// What a tolerance may call each of those besides its subject, the narrowest first.
    let names: [FailureID: [String]]
    /// The effects that its requests lack.
    let missing: [String]
  }

  private struct Run {
    var plan: RunPlan
    let seed: UInt64
  }

  /// Of all replays so far.
  private(set) var actions = 0
  /// What is left for other orders of those runs.
  private var actionsForRaces = 4 * mostActionsOfRaces
  private let graph: Graph
  private let plain: Deployment
  private let options: RunOptions
  private let pace: () -> Pace

  /// For the runs of one failure. Those that it does not reach keep their order.
  private static let mostActionsOfRaces = 250_000

  package init(_ graph: Graph, _ options: RunOptions, pace: @escaping () -> Pace) {
    self.graph = graph
    self.options = options
    self.pace = pace
    plain = Deployment(graph, logs: options.logs.deployed)
  }

  /// The narrowest entry under which the known runs of a failure no longer show it, and those of the others still do.
  /// Nil if there is none, as when everyday faults show the failure too.
  ///
  /// - Parameter variants: violations with one code and subject. An entry cannot tell them apart.
  package mutating func narrowest(accepting variants: [ViolationReport], sparing others: [ViolationReport] = [])
    -> ToleranceOffer?
  {
    guard let own = variants.first?.failure, variants.allSatisfy(\.needsRareFault),
      let under = variants.map(\.conditions).reduce([], FaultCondition.union)
    else { return nil }
    var known: [Replayed] = []
    let found = variants.flatMap(runs(of:))
    let short = found.compactMap(shortened)
    for run in found + short {
      guard let replayed = replay(run, on: plain) else { return nil }
      guard replayed.failures.contains(own) else { continue }
      guard applies(under, to: run) else { return nil }
      known.append(replayed)
    }
    guard !known.isEmpty, !shows(own, inOtherOrdersOf: short.filter { !applies(under, to: $0) }) else { return nil }
    return candidates(for: own, in: known, under: under).first { offer in
      let edited = Deployment(graph.tolerating(offer), logs: options.logs.deployed)
      return known.allSatisfy { ends(own, in: $0, on: edited) }
        && others.allSatisfy { spares($0, besides: own, under: under, on: edited) }
    }
  }

  /// An entry with a code is narrower than any without, and one with `of` than one without.
  private func candidates(for own: FailureID, in runs: [Replayed], under: [FaultCondition]) -> [ToleranceOffer] {
    let missing = runs.flatMap(\.missing).withoutRepeats
    // Only the subject is sure to cover the runs that the search has not kept, so it comes first.
    let subjects = ([own.subject] + runs.flatMap { $0.names[own] ?? [] }).withoutRepeats.filter(graph.canTolerate)
    let losses = [.partial, .saga].contains(own.code) ? missing.filter(graph.canTolerate) : []
    return subjects.map { ToleranceOffer(anomaly: own.code, subject: $0, under: under) }
      + losses.map { ToleranceOffer(anomaly: .lost, subject: $0, under: under) }
      + subjects.map { ToleranceOffer(anomaly: nil, subject: $0, under: under) }
      + [own.code, nil].map { ToleranceOffer(anomaly: $0, subject: nil, under: under) }
  }

  /// An entry that is too narrow can leave the same missing effect to be reported under another name.
  private mutating func ends(_ own: FailureID, in before: Replayed, on edited: Deployment) -> Bool {
    replay(before.run, on: edited)?.failures.allSatisfy { $0 != own && before.failures.contains($0) } == true
  }

  /// True if the other failure is still shown, or if its run shows this one too, so that both may be one loss.
  private mutating func spares(
    _ other: ViolationReport, besides own: FailureID, under: [FaultCondition], on edited: Deployment
  ) -> Bool {
    guard let run = run(of: other), applies(under, to: run) else { return true }
    if replay(run, on: edited)?.failures.contains(other.failure) == true { return true }
    guard let before = replay(run, on: plain)?.failures else { return false }
    return before.contains(own) || !before.contains(other.failure)
  }

  // MARK: Runs

  private func applies(_ under: [FaultCondition], to run: Run) -> Bool {
    FaultCondition.all(of: run.plan.faults.map(\.kind)).contains(where: under.contains)
  }

  private func run(of violation: ViolationReport) -> Run? {
    Lab.plan(repeating: violation, in: graph).map { Run(plan: $0, seed: violation.seed ?? options.seed) }
  }

  /// Its own, and those of its ways.
  private func runs(of violation: ViolationReport) -> [Run] {
    let ways = violation.ways.filter { $0.run != RunSpecification(violation) }.map { witness in
      var shown = violation
      shown.show(witness)
      return shown
    }
    return ([violation] + ways).compactMap(run(of:))
  }

  /// The run with the longest short fault in place of each long outage; nil if it has none. Some rounds of a search let
  /// a long outage stand for that one, until a tolerance tells them apart.
  private func shortened(_ run: Run) -> Run? {
    let limit = FaultCondition.longestShortFault
    let long = run.plan.faults.indices.filter { FaultCondition.isLongOutage(run.plan.faults[$0].kind) }
    guard !long.isEmpty else { return nil }
    var short = run
    for position in long {
      let kind = run.plan.faults[position].kind
      short.plan.faults[position].kind =
        if case .slow(let node, let delay, let length) = kind {
          .slow(node, by: min(delay, limit), for: min(length, limit))
        } else {
          kind.lasting(limit)
        }
    }
    return short
  }

  /// A long outage lets work overtake other work by itself. A short one in its place may need a race for that, which a
  /// search tries only once a tolerance tells the two apart.
  private mutating func shows(_ own: FailureID, inOtherOrdersOf runs: [Run]) -> Bool {
    guard plain.hasRows else { return false }
    let allowed = min(actionsForRaces, Self.mostActionsOfRaces)
    var left = allowed
    defer { actionsForRaces -= allowed - left }
    for run in runs where left > 0 && pace() == .goOn {
      let plans = Lab.racingPlans(like: run.plan, on: plain, seed: run.seed, limit: left, budget: &left) ?? []
      for plan in plans where plan != run.plan {
        if replay(Run(plan: plan, seed: run.seed), on: plain)?.failures.contains(own) == true { return true }
      }
    }
    return false
  }

  /// Nil if it does not come to its end.
  private mutating func replay(_ run: Run, on deployment: Deployment) -> Replayed? {
    guard let replay = Replay(run.plan, on: deployment, seed: run.seed, pace: pace) else { return nil }
    actions += replay.steps
    guard replay.isComplete else { return nil }
    let (graph, judgement) = (replay.graph, replay.judgement)
    let findings = replay.findings.filter { !$0.breaksRidesOut }
    let failures = findings.map(replay.failure(of:))
    let missing = judgement.requests.flatMap(\.outcome.missing).map { graph[$0] }
    let names = findings.map { finding in
      let handlers = [finding.anomaly?.handler].compactMap(\.self) + judgement.requests.compactMap(\.outcome.holder)
      return (finding.anomaly?.standing.map { graph[$0] } ?? []) + (finding.anomaly?.subject.members(in: graph) ?? [])
        + missing + handlers.flatMap { [graph.title(of: $0), graph[graph[$0].node].name] }
    }
    return Replayed(
      run: run, failures: failures, names: Dictionary(zip(failures, names), uniquingKeysWith: +), missing: missing)
  }
}

extension Graph {
  /// True for a name that `of` takes.
  fileprivate func canTolerate(_ name: String) -> Bool {
    node(named: name) != nil || channel(named: name) != nil
      || handlerIDs.contains { !self[$0].isNested && title(of: $0) == name }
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

import CouplingAnalysis
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// Makes the work of each node run again, and collects the effects that repeat (docs/coupling.md#retries).
struct RetryRuns {
  /// An effect that a run has repeated.
  private struct Sighting {
    let anomaly: Anomaly
    let verdict: RetryVerdict
    let witness: Witness
  }

  /// For lookup only. It lacks a node that no fault runs again, or whose runs were cut before one found a repeat.
  private(set) var claims: [NodeID: RetryClaim] = [:]
  private(set) var measured = Repeats.Measured()
  /// A copy with its own budget, so that retries take nothing from the outages.
  private var experiments: Experiments
  /// Indexed by baseline.
  private let faults: [[RetryFault]]
  private let flow: Arcs
  private var sightings: [Sighting] = []
  private var graph: Graph { experiments.deployment.graph }

  private static let mostStepsOfSearch = 500_000

  init?(_ experiments: Experiments) {
    let menu = FaultMenu(experiments.deployment)
    self.experiments = experiments
    flow = experiments.index.flow()
    faults = experiments.baselines.compactMap {
      RetryFault.all(in: $0.run.plan, menu, seed: experiments.seed, pace: experiments.pace)
    }
    guard faults.count == experiments.baselines.count else { return nil }
    let usual = experiments.baselines.flatMap(\.run.execution.judgement.anomalies)
    measured.faultless = Set(usual.filter(counts).compactMap(\.site))
  }

  mutating func retry(_ node: NodeID) {
    var isWhole = true
    var crashedPoints: Set<FaultPoint> = []
    for (baseline, offered) in zip(experiments.baselines, faults) {
      for retry in offered where retry.node == node {
        if retry.kind == .crashAtStep, !crashedPoints.insert(retry.fault.point).inserted { continue }
        if let run = experiments.run(retry.fault, on: baseline, named: "\(graph[node].name)-retried") {
          judge(run, of: retry, against: baseline)
        } else {
          isWhole = false
        }
      }
    }
    if !isWhole, claims[node]?.verdict != .repeats { claims[node] = nil }
  }

  /// Looks for the repeats that need another fault, and gives each repeat that no claim has to its own node.
  mutating func finish(pace: @escaping @Sendable () -> Pace) {
    addIndirectRetries()
    let suspects = RepeatEstimate(of: experiments.graph, delay: .unlimited).steps
    measured.coversLongFaults = true
    if !measured.steps.isSuperset(of: suspects) { searchOtherFaults(pace: pace) }
    for sighting in sightings {
      let effect = sighting.anomaly.subject.name(in: graph)
      let isClaimed = graph.nodeIDs.contains { node in
        claims[node].map { $0.verdict >= sighting.verdict && $0.allEffects.contains(effect) } ?? false
      }
      guard !isClaimed, let handler = sighting.anomaly.handler else { continue }
      add(RetryClaim(verdict: sighting.verdict, effects: [effect], witness: sighting.witness), to: graph[handler].node)
    }
    measured.verdicts = claims.mapValues(\.verdict)
  }

  // MARK: Runs

  private mutating func judge(_ run: ObservedRun, of retry: RetryFault, against baseline: Experiments.Baseline) {
    guard run.execution.unstruck.isEmpty else { return }
    let usual = baseline.run.execution.judgement.anomalies
    let added = run.execution.judgement.anomalies.filter { found in
      found.code == .dup
        && !usual.contains { $0.code == .dup && $0.subject == found.subject && $0.count >= found.count }
    }
    for anomaly in added { note(anomaly, in: run.plan, baseline: baseline.run.plan) }
    let results = WorkResults(run, experiments.index)
    let rerun = baseline.results.works.filter { results[$0.unit]?.arrivals ?? 0 > $0.arrivals }.map(\.unit.node)
    // A durable run resumes, and a deduplicated request starts no attempt.
    guard rerun.contains(retry.node) || retry.kind == .duplicate || graph[retry.node].work == .durable else { return }
    let handlers = retry.handler.map { [$0] } ?? graph[retry.node].handlers
    let below = Set(flow.reached(from: handlers.map(\.index)))
    let own = added.filter { $0.handler.map { below.contains($0.index) } == true }
    let repeats = own.filter(counts)
    let claim = RetryClaim(
      verdict: repeats.isEmpty ? .safe : Self.verdict(ofRepeatAfter: retry.fault),
      effects: repeats.map { $0.subject.name(in: graph) }.withoutRepeats,
      witness: Witness(plan: run.plan, step: repeats.map(\.step).min() ?? run.steps, baseline: baseline.run.plan),
      repeatsMessage: own.contains { $0.reason == .sentTwice && !counts($0) }, rerun: rerun)
    add(claim, to: retry.node)
  }

  /// Pauses, long outages and lost confirmations repeat work too. They cost much more, so they are tried only while the
  /// estimate has an effect that no run has repeated.
  private mutating func searchOtherFaults(pace: @escaping @Sendable () -> Pace) {
    let plans = experiments.baselines.map(\.run.plan).grouped(by: \.load.starts).map { $0[0] }
    for baseline in plans {
      let survey = AnomalySurvey(
        of: experiments.deployment, under: baseline.load, seed: experiments.seed,
        mostSteps: Self.mostStepsOfSearch / plans.count, pace: pace)
      if !survey.isComplete { measured.coversLongFaults = false }
      for (anomaly, plan) in survey.repeats {
        if plan.faults.count == 1 {
          note(anomaly, in: plan, baseline: baseline)
        } else if plan.faults.isEmpty, counts(anomaly), let step = anomaly.site {
          measured.faultless.insert(step)
        }
      }
    }
  }

  private mutating func note(_ anomaly: Anomaly, in plan: RunPlan, baseline: RunPlan) {
    guard counts(anomaly), let step = anomaly.site else { return }
    let verdict = Self.verdict(ofRepeatAfter: plan.faults[0])
    guard !sightings.contains(where: { $0.anomaly.site == step && $0.verdict >= verdict }) else { return }
    measured.steps.insert(step)
    let witness = Witness(plan: plan, step: anomaly.step, baseline: baseline)
    sightings.append(Sighting(anomaly: anomaly, verdict: verdict, witness: witness))
  }

  /// A tolerated repeat counts too.
  private func counts(_ anomaly: Anomaly) -> Bool {
    guard anomaly.code == .dup, let step = anomaly.site else { return false }
    return experiments.index.countsRepeat(of: step)
  }

  private static func verdict(ofRepeatAfter fault: Fault) -> RetryVerdict {
    if case .message(.duplicate, _) = fault.kind { .unsafe } else { .repeats }
  }

  // MARK: Claims

  /// Keeps the first run with the worst verdict, and the effects that only later runs with that verdict repeat.
  private mutating func add(_ found: RetryClaim, to node: NodeID) {
    guard let known = claims[node], found.verdict <= known.verdict else {
      claims[node] = found
      return
    }
    guard found.verdict == known.verdict, let witness = found.witness else { return }
    if found.verdict == .safe, found.repeatsMessage, !known.repeatsMessage {
      claims[node] = found
      return
    }
    claims[node]?.otherEffects += found.effects.filter { !known.allEffects.contains($0) }.map { ($0, witness) }
  }

  /// A node that its own caller does not retry still runs again with a node further up.
  private mutating func addIndirectRetries() {
    for claim in graph.nodeIDs.compactMap({ claims[$0] }) where claim.verdict == .repeats {
      for node in claim.rerun where claims[node]?.verdict == .unsafe {
        let effects = claims[node]?.allEffects.filter(claim.effects.contains) ?? []
        if !effects.isEmpty { claims[node] = RetryClaim(verdict: .repeats, effects: effects, witness: claim.witness) }
      }
    }
  }
}

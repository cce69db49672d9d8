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
  /// A step that a run has repeated.
  private struct Repeat {
    let step: StepID
    /// The node that performed it again.
    let node: NodeID
    let claim: RetryClaim
  }

  /// For lookup only. It lacks a node that no fault runs again, or whose runs were cut before one found a repeat.
  private(set) var claims: [NodeID: RetryClaim] = [:]
  private(set) var measured = Repeats.Measured()
  /// A copy with its own budget, so that retries take nothing from the outages.
  private var experiments: Experiments
  /// Indexed by baseline.
  private let faults: [[RetryFault]]
  private let flow: Arcs
  /// The first run with each verdict on each step.
  private var repeats: [Repeat] = []
  /// The worst verdict with which each step counts for some node. For lookup only.
  private var claimed: [StepID: RetryVerdict] = [:]
  private var hasCutRun = false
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
    for baseline in experiments.baselines {
      for entry in baseline.run.entries {
        if case .began(_, let step) = entry.observation { measured.reached.insert(step) }
      }
    }
    let usual = experiments.baselines.flatMap(\.run.execution.judgement.anomalies)
    measured.withoutRetry = Set(usual.filter(counts).compactMap(\.site))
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
    guard !isWhole else { return }
    hasCutRun = true
    if claims[node]?.verdict == .safe { claims[node] = nil }
  }

  /// Looks for the repeats that need another fault, and gives each repeat that no claim has to its own node.
  mutating func finish(pace: @escaping @Sendable () -> Pace) {
    addIndirectRetries()
    measured.isWhole = !hasCutRun && pace() == .goOn
    let estimate = RepeatEstimate(of: experiments.graph, delay: .unlimited)
    let hasOpenStep = estimate.steps.contains { claimed[$0] != .repeats }
    let hasOpenNode = estimate.nodes(repeating: estimate.steps).contains { claims[$0]?.verdict != .repeats }
    if hasOpenStep || hasOpenNode { searchOtherFaults(for: estimate, pace: pace) }
    let hasRaces = graph.hasRows || graph.usualLoad.count > 1 || graph.workflow.entryPoints.count > 1
    let isExplained = measured.steps.union(measured.withoutRetry).isSuperset(of: estimate.steps)
    if hasRaces, measured.isWhole, !isExplained { searchRaces(pace: pace) }
    for found in repeats where found.claim.verdict > claimed[found.step] ?? .safe { add(found.claim, to: found.node) }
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
    for step in repeats.compactMap(\.site) { claimed[step] = max(claim.verdict, claimed[step] ?? .safe) }
    add(claim, to: retry.node)
  }

  /// Pauses, long outages and lost confirmations repeat work too. They cost much more, so they are tried only while the
  /// estimate has a step or a node for which no retry has shown a repeat.
  private mutating func searchOtherFaults(for estimate: RepeatEstimate, pace: @escaping @Sendable () -> Pace) {
    let plans = experiments.baselines.map(\.run.plan).grouped(by: \.load.starts).map { $0[0] }
    for baseline in plans {
      let survey = AnomalySurvey(
        of: experiments.deployment, under: baseline.load, seed: experiments.seed,
        mostSteps: Self.mostStepsOfSearch / plans.count, pace: pace)
      if !survey.isComplete { measured.isWhole = false }
      let usual = survey.repeats.filter { $0.faults.isEmpty && counts($0.value) }
      measured.withoutRetry.formUnion(usual.compactMap(\.value.site))
      let duplicated = survey.repeats.filter { $0.faults.contains(where: \.isDuplicate) }.map(\.value.site)
      for run in survey.repeats where run.faults.count == 1 {
        // A repeat that needs no fault shows in nearly every run, and is no retry's doing.
        if usual.contains(where: { $0.value.site == run.value.site && $0.value.count >= run.value.count }) { continue }
        // The redrive of work that finished late is a duplicate, and no retry of the node.
        let isRedrive = run.value.recovery == .appeared && run.faults[0].crashedNode == nil
        if isRedrive, duplicated.contains(run.value.site) { continue }
        let plan = RunPlan(name: "repeat", load: baseline.load, faults: run.faults, choices: run.choices, outcome: nil)
        // The estimate lacks the steps of the jobs that fill tables, which the deployment adds.
        guard let found = note(run.value, in: plan, baseline: baseline), let crashed = run.faults[0].crashedNode,
          crashed == found.node
            || estimate.nodes(repeating: estimate.steps.filter { $0 == found.step }).contains(crashed)
        else { continue }
        claimed[found.step] = .repeats
        add(found.claim, to: crashed)
      }
    }
  }

  /// A race or a second request is no node's retry. But it confirms or refutes what is left of the estimate.
  private mutating func searchRaces(pace: @escaping @Sendable () -> Pace) {
    let survey = AnomalySurvey(
      of: experiments.deployment, seed: experiments.seed, mostSteps: Self.mostStepsOfSearch, pace: pace)
    measured.withoutRetry.formUnion(survey.repeats.map(\.value).filter(counts).compactMap(\.site))
    measured.hasAllRaces = survey.isComplete
  }

  /// Nil if the anomaly is no repeat that counts.
  @discardableResult
  private mutating func note(_ anomaly: Anomaly, in plan: RunPlan, baseline: RunPlan) -> Repeat? {
    guard counts(anomaly), let step = anomaly.site else { return nil }
    let claim = RetryClaim(
      verdict: Self.verdict(ofRepeatAfter: plan.faults[0]), effects: [anomaly.subject.name(in: graph)],
      witness: Witness(plan: plan, step: anomaly.step, baseline: baseline))
    let found = Repeat(step: step, node: graph[anomaly.handler ?? graph[step].handler].node, claim: claim)
    measured.steps.insert(step)
    if !repeats.contains(where: { $0.step == step && $0.claim.verdict >= claim.verdict }) { repeats.append(found) }
    return found
  }

  /// A tolerated repeat counts too.
  private func counts(_ anomaly: Anomaly) -> Bool {
    guard anomaly.code == .dup, let step = anomaly.site else { return false }
    return experiments.index.countsRepeat(of: step)
  }

  private static func verdict(ofRepeatAfter fault: Fault) -> RetryVerdict {
    fault.isDuplicate ? .unsafe : .repeats
  }

  // MARK: Claims

  private mutating func add(_ found: RetryClaim, to node: NodeID) {
    claims[node] = claims[node]?.joined(with: found) ?? found
  }

  /// A node that its own caller does not retry still runs again with a node further up.
  private mutating func addIndirectRetries() {
    for claim in graph.nodeIDs.compactMap({ claims[$0] }) where claim.verdict == .repeats {
      for node in claim.rerun where claims[node]?.verdict == .unsafe {
        let effects = claims[node]?.allEffects.filter(claim.effects.contains) ?? []
        if !effects.isEmpty { add(RetryClaim(verdict: .repeats, effects: effects, witness: claim.witness), to: node) }
      }
    }
  }
}

extension RetryClaim {
  /// The first run with the worst verdict, and a run for each other effect: a retry if there is one, else a duplicate.
  fileprivate func joined(with later: RetryClaim) -> RetryClaim {
    let addsMessage = verdict == .safe && later.repeatsMessage && !repeatsMessage
    var worst = later.verdict > verdict || addsMessage ? later : self
    let runs = [self, later].flatMap { claim in
      claim.effects.compactMap { name in claim.witness.map { (name: name, witness: $0) } } + claim.otherEffects
    }
    worst.otherEffects = runs.filter { !worst.effects.contains($0.name) }.grouped(by: \.name).map { alike in
      alike.first { !$0.witness.isDuplicate } ?? alike[0]
    }
    return worst
  }
}

extension Witness {
  var isDuplicate: Bool { plan.faults[0].isDuplicate }
}

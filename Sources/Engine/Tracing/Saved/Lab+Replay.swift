import ClusterModel
import GraphFile
import GraphNodes
import Infrastructure
public import LabEngine
import LabWorld
import Primitives
package import ProgressGraph
package import Properties
public import Results
import Simulation

extension Lab {
  /// Runs a plan and keeps everything that `replay` needs to execute it again.
  ///
  /// - Parameters:
  ///   - loaded: a graph that could be read.
  ///   - hashEvery: how many actions lie between two state hashes; at least 1.
  ///   - pace: asked every few hundred actions whether to go on.
  /// - Returns: nil for a graph that could not be read, and for a run that `pace` stopped.
  public static func record(
    _ loaded: LoadedGraph, _ plan: RunPlan, _ options: RunOptions, hashEvery: Int = 64,
    pace: () -> Pace = { .goOn }
  ) -> RunFile? {
    record(loaded, RunRecipe(plan: plan), options, hashEvery: hashEvery, limit: Execution.stepLimit, pace: pace)
  }

  /// - Parameter limit: how many actions are done at most.
  package static func record(
    _ loaded: LoadedGraph, _ recipe: RunRecipe, _ options: RunOptions, hashEvery: Int = 64, limit: Int,
    pace: () -> Pace
  ) -> RunFile? {
    guard let graph = loaded.graph else { return nil }
    precondition(hashEvery > 0, "hashes are taken every so many actions")
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let plan = recipe.plan
    var actions = ActionList()
    var hashes: [UInt64] = []
    var instants: [SimInstant] = []
    func perform(isForgetting: Bool) -> Execution {
      (actions, hashes, instants) = (ActionList(), [], [])
      return recipe.perform(
        in: deployment, seed: options.seed, limit: limit, isForgetting: isForgetting, pace: pace,
        observe: { action, before, run in
          actions.append(ActionCode.text(of: action, in: before))
          if run.judge.judgesByTime { instants.append(run.simulator.now) }
          if actions.count % hashEvery == 0 { hashes.append(run.stateHash) }
        }
      ).run
    }
    // Cohorts are told the faults at the start, and what a person does adds to them.
    var run = perform(isForgetting: recipe.deeds.isEmpty)
    // Forgotten cohorts were judged as settled, which the replay of a run that was cut would not do.
    let isCut = !run.isComplete && !run.isStopped
    if run.hasForgottenTooMuch || isCut && run.cohorts != nil { run = perform(isForgetting: false) }
    if run.isStopped { return nil }
    return RunFile(
      file: loaded.file, graphText: loaded.storedText, seed: options.seed, logs: options.logs,
      scenario: plan.name, faults: recipe.faultTexts(in: run), choices: plan.choices,
      load: NamedLoad(plan.load, in: graph),
      actions: actions, instants: instants, expected: RunFile.Expected(run.judgement, isComplete: run.isComplete),
      hashes: RunFile.Hashes(every: hashEvery, values: hashes, final: run.stateHash))
  }

  /// Executes a saved run again, from the file alone, and compares every state hash and the outcome.
  ///
  /// Where the actions of another version do not fit this one, the run is made anew from its faults and from what was
  /// done by hand, and only the outcome is compared.
  ///
  /// - Parameter pace: asked every few hundred actions; a replay that it stops has compared nothing beyond.
  public static func replay(_ file: RunFile, pace: () -> Pace = { .goOn }) -> GraphReport {
    let loaded = load(savedIn: file)
    var report = replayActions(of: file, on: loaded, pace: pace)
    guard report.replay?.divergedAt != nil, file.engine != RunFile.engineVersion,
      let (scenario, obstacles) = rerun(file, on: loaded, pace: pace)
    else { return report }
    report.setRerun(scenario, of: file, obstacles: obstacles)
    return report
  }

  /// Reads the graph that a saved run contains.
  ///
  /// The faults of an older run may name a Terraform block that now has several instances, each with its own name.
  public static func load(savedIn file: RunFile) -> LoadedGraph {
    func fits(_ loaded: LoadedGraph) -> Bool {
      loaded.graph.map { read(faults: file.faults, in: $0, as: "faults").1.isEmpty } ?? false
    }
    let loaded = load(Array(file.graphText.utf8), file: file.file)
    guard file.engine != RunFile.engineVersion, !fits(loaded),
      let text = Infrastructure.withSingleInstances(Array(file.graphText.utf8))
    else { return loaded }
    let older = load(text, file: file.file)
    return fits(older) ? older : loaded
  }

  /// Makes a saved run anew from what led to it, without its actions.
  ///
  /// - Returns: nil where its faults do not fit the graph, or `pace` stopped it.
  private static func remake(_ file: RunFile, on loaded: LoadedGraph, pace: () -> Pace) -> (
    run: Execution, recipe: RunRecipe
  )? {
    guard let graph = loaded.graph, case .plan(let plan) = plan(of: file, in: loaded) else { return nil }
    let deployment = Deployment(graph, logs: file.logs.deployed)
    var recipe = RunRecipe(plan: plan)
    if let byHand = file.byHand {
      recipe.redo(byHand.interventions, RunOptions(seed: file.seed, logs: file.logs), in: deployment, pace: pace)
    }
    let run = recipe.perform(in: deployment, seed: file.seed, limit: Execution.stepLimit, pace: pace).run
    return run.isStopped ? nil : (run, recipe)
  }

  /// The report of a saved run that is made anew. It has passed if it comes to the saved outcome.
  package static func rerun(_ file: RunFile, on loaded: LoadedGraph, pace: () -> Pace) -> (
    scenario: ScenarioReport, obstacles: [String]
  )? {
    guard let (run, recipe) = remake(file, on: loaded, pace: pace) else { return nil }
    let judgement = run.judgement
    var report = FinishedRun(
      plan: recipe.plan, deployment: run.deployment, execution: run, judgement: judgement, trace: []
    )
    .report(in: loaded)
    (report.faults, report.violatingCodes) = (file.faults(in: run.deployment.graph), judgement.violatingCodes)
    let isMet = file.expected.isMet(outcome: judgement.outcome, failed: judgement.failed)
    // A file does not say which faults were injected when it was saved, so this only explains another outcome.
    let unstruck = file.byHand == nil && !isMet ? report.unstruck.texts : []
    let gone = file.load.starts.filter { loaded.graph?.starts(named: [$0]) == [] }
    let obstacles =
      gone.map { "`\($0)` is no longer an entry point" } + recipe.obstacles
      + unstruck.map { "the fault \($0) is never injected" }
    report.passed = obstacles.isEmpty && isMet
    report.expected = file.expected.outcome
    return (report, obstacles)
  }

  /// What a saved run began with.
  public static func plan(of file: RunFile, in loaded: LoadedGraph) -> PlanRequest {
    let faults = file.byHand?.faults ?? file.faults
    let request = plan(loaded, scenario: nil, faults: faults, choices: file.choices, as: "faults")
    guard case .plan(var plan) = request, let graph = loaded.graph else { return request }
    (plan.name, plan.load) = (file.scenario, file.load.load(in: graph))
    return .plan(plan)
  }

  /// Does the actions of a saved run on this graph, as far as they fit.
  package static func replayActions(of file: RunFile, on loaded: LoadedGraph, pace: () -> Pace) -> GraphReport {
    var report = report(on: loaded)
    report.checks = [.load, .replay]
    let asReleased = file.rules > .release5 ? nil : loaded.decoded.graphWithLiteralFields
    guard let graph = asReleased ?? loaded.graph else { return report }
    let deployment = Deployment(graph, logs: file.logs.deployed, rules: file.rules).sharing(
      file.load.load(in: graph).same)
    report.weakened = deployment.weakenedLogs
    let (faults, mistakes) = read(faults: file.faults, in: deployment.graph, as: "faults")
    report.diagnostics += mistakes
    guard mistakes.isEmpty else { return report }
    guard file.omittedActions == nil else {
      replayFaults(of: file, on: loaded, into: &report, pace: pace)
      return report
    }
    var replay = Replay(file: file, deployment: deployment)
    replay.run(pace: pace)
    var facts = RunFacts(of: faults, in: deployment.graph, missing: [])
    // Actions tell no time, so the measures come from the same run made anew.
    let timed = file.expected.outcome.contains(.overload) ? remake(file, on: loaded, pace: pace)?.run : nil
    facts.overloads = timed?.overloads ?? []
    var judgement = replay.verdict(facts)
    // Nor do they tell which faults were never injected, and so excuse nothing.
    if replay.isWhole, RunFile.Expected(judgement, isComplete: true) != file.expected,
      let again = remake(file, on: loaded, pace: pace)?.run, !again.unstruck.isEmpty
    {
      facts.neverHeals = again.facts.neverHeals
      facts.outage = again.facts.outage
      facts.conditions = again.facts.conditions
      facts.ridesOut = again.facts.ridesOut
      judgement = replay.verdict(facts)
    }
    report.replay = replay.report(judgement, faults)
    report.scenarios = [replay.scenario(judgement, faults)]
    report.scenarios[0].load = timed?.loadReport
    return report
  }
}

extension RunFile.Expected {
  package init(_ judgement: Judgement, isComplete: Bool) {
    self.init(
      verdict: judgement.violations.isEmpty ? .pass : .fail, outcome: judgement.outcome, failed: judgement.failed,
      isComplete: isComplete)
  }

  /// A run that was shortened shows a part of what the whole one does.
  package func isMet(outcome: [AnomalyCode], failed: Int) -> Bool {
    guard isComplete else { return self.outcome.allSatisfy(outcome.contains) }
    return (self.outcome, self.failed) == (outcome, failed)
  }
}

extension GraphReport {
  /// Reports this run in place of a replay that diverged.
  package mutating func setRerun(_ scenario: ScenarioReport, of file: RunFile, obstacles: [String]) {
    scenarios = [scenario]
    replay?.rerun = ReplayReport.Rerun(
      before: file.outcome, now: RunOutcome(codes: scenario.outcome.map(\.rawValue), steps: scenario.steps),
      hasSameOutcome: scenario.passed)
    replay?.rerun?.obstacles = obstacles
  }
}

/// A saved run while it is executed again.
private struct Replay {
  let file: RunFile
  let deployment: Deployment
  private var cluster: Cluster<LabMachine>
  private var judge: WorkJudge
  /// The run just before its recovery, if it has one.
  private var firstRest: (judge: WorkJudge, missing: Set<UInt64>, step: Int)?
  private var promises = LogPromises()
  private var steps = 0
  private var hashes = 0
  private var divergedAt: Int?
  private var difference: String?
  private(set) var isStopped = false

  init(file: RunFile, deployment: Deployment) {
    self.file = file
    self.deployment = deployment
    cluster = Cluster(deployment)
    judge = WorkJudge(graph: deployment.graph, same: file.load.load(in: deployment.graph).same)
  }

  mutating func run(pace: () -> Pace) {
    var scratch = Cluster<LabMachine>.Scratch()
    cluster.startMachines(into: &scratch)
    for text in file.actions {
      if steps % 256 == 0, pace() == .stop {
        isStopped = true
        return
      }
      if ActionCode.beginsRecovery(text) { firstRest = (judge, promises.missing(in: cluster), steps) }
      guard let action = ActionCode.action(text, in: cluster), cluster.execute(action, into: &scratch) else {
        return diverge("`\(text)` cannot be done here", at: steps + 1)
      }
      steps += 1
      let instant = file.instants.indices.contains(steps - 1) ? file.instants[steps - 1] : .start
      for event in scratch.events {
        guard let observation = judge.take(event, in: deployment, step: steps, at: instant) else { continue }
        promises.observe(observation)
      }
      guard compareHash() else { return diverge("the state hash differs", at: steps) }
    }
    hashes += 1
    if stateHash != file.hashes.final { diverge("the last state hash differs", at: steps) }
  }

  private mutating func compareHash() -> Bool {
    let every = file.hashes.every
    guard every > 0, steps % every == 0, file.hashes.values.indices.contains(steps / every - 1) else { return true }
    hashes += 1
    return stateHash == file.hashes.values[steps / every - 1]
  }

  private var stateHash: UInt64 { LabEngine.stateHash(of: cluster, judge) }

  private mutating func diverge(_ what: String, at step: Int) { (difference, divergedAt) = (what, step) }

  /// The replay came as far as the saved run did, and that was to its end.
  var isWhole: Bool { divergedAt == nil && !isStopped && file.expected.isComplete }

  /// - Parameter facts: those that the faults tell.
  func verdict(_ facts: RunFacts) -> Judgement {
    var (judge, facts) = (judge, facts)
    if let (resting, missing, step) = firstRest {
      facts.missing = missing
      let first = resting.verdict(settled: true, facts: facts)
      judge.beginRecovery(after: resting.firstRest(first, facts: facts, step: step))
    }
    facts.missing = promises.missing(in: cluster)
    return judge.verdict(settled: isWhole, facts: facts)
  }

  func report(_ judgement: Judgement, _ faults: [Fault]) -> ReplayReport {
    var difference = difference ?? file.unexplained(by: faults)
    let isAsSaved = judgement.outcome == file.expected.outcome && judgement.failed == file.expected.failed
    if difference == nil, !isStopped, !isAsSaved { difference = "the outcome differs" }
    return ReplayReport(
      steps: steps, hashes: hashes, divergedAt: divergedAt, difference: difference,
      engine: file.engine == RunFile.engineVersion ? nil : file.engine)
  }

  func scenario(_ judgement: Judgement, _ faults: [Fault]) -> ScenarioReport {
    var report = ScenarioReport(name: file.scenario)
    report.faults = faults.map(FaultText(graph: deployment.graph).named)
    report.outcome = judgement.outcome
    report.expected = file.expected.outcome
    // Where it left the saved run's path, the rest is unknown.
    report.isComplete = !isStopped && divergedAt == nil
    report.passed = isStopped || divergedAt == nil && judgement.outcome == file.expected.outcome
    report.violatingCodes = judgement.violatingCodes
    report.anomalies = judgement.anomalies.map { $0.report(in: deployment.graph) }
    report.failed = judgement.failed
    report.requests = judgement.requestReports(in: deployment.graph)
    (report.steps, report.recoveryStep) = (steps, firstRest?.step)
    report.stateHash = stateHash
    return report
  }
}

extension RunFile {
  /// The `scenario` of a run that `--exhaustive` found.
  package static let interleaving = "interleaving"

  /// True if `--exhaustive` found this run, so that its faults and seed do not lead to it.
  public func isInterleaving(of loaded: LoadedGraph) -> Bool {
    scenario == Self.interleaving && byHand == nil && loaded.graph?.scenarios.contains { $0.name == scenario } != true
  }

  /// The stored faults that have a target in this graph.
  package func faults(in graph: Graph) -> [NamedFault] {
    faults.compactMap { try? GraphReader.decodeFault($0, in: graph).get() }.map(FaultText(graph: graph).named)
  }
}

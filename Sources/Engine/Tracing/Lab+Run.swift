import GraphFile
package import GraphNodes
public import LabEngine
package import Primitives
import ProgressGraph
package import Properties
public import Results
import Simulation

extension Lab {
  /// One seeded run, judged.
  ///
  /// - Parameters:
  ///   - loaded: a graph that could be read.
  ///   - isTold: whether the report has the run's trace, whose length grows with the run.
  ///   - progress: asked every few hundred actions; a run that it stops is told as far as it came and not judged.
  public static func run(
    _ loaded: LoadedGraph, _ plan: RunPlan, _ options: RunOptions, isTold: Bool = true,
    progress: (Results.Progress) -> Pace = { _ in .goOn }
  ) -> GraphReport {
    var report = report(on: loaded)
    guard let graph = loaded.graph else { return report }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    report.weakened = deployment.weakenedLogs
    var steps = 0
    let run = execute(deployment, plan, options, recording: isTold, showsRecovery: true) {
      defer { steps += Execution.stepsPerQuestion }
      return progress(Progress(part: .scenarios, runs: 0, total: 1, states: steps))
    }
    report.checks.append(.scenarios)
    report.scenarios = [run.report(in: loaded)]
    report.scenarios[0].progress = run.execution.progress.reports(in: deployment.graph) { root in
      run.attempts.map { RequestProgress(of: root, in: run.execution, crashed: CrashedMachines(), $0) }
    }
    guard let judgement = run.judgement else { return report }
    report.diagnostics += warnings(onUnjudged: report.scenarios[0], in: loaded)
    let untested = run.execution.untested(by: judgement)
    report.expectations = judgement.expectations.map {
      var told = ExpectationReport(
        name: $0.expectation.name(in: deployment.graph), holds: $0.holds, violatedBy: nil,
        scenario: $0.holds ? nil : plan.name)
      told.origin = $0.expectation.origin(in: deployment.graph)
      told.field = $0.expectation.field(in: deployment.graph).map { deployment.graph[$0] }
      if let reason = untested[$0.expectation] { told.leaveUnjudged(reason) }
      return told
    }
    return report
  }

  /// - Parameters:
  ///   - linksCauses: false leaves causes and attempts out of the trace, since they cost as much as the run itself.
  ///   - fewRounds: records only the first and last rounds of a redelivery that never ends. The anomalies stay the
  ///     same, but deliveries and repeated effects are not all counted.
  ///   - showsRecovery: also records a recovery that is no part of the run, because it broke nothing.
  package static func execute(
    _ deployment: Deployment, _ plan: RunPlan, _ options: RunOptions, recording: Bool, linksCauses: Bool = true,
    fewRounds: Bool = false, showsRecovery: Bool = false, pace: () -> Pace = { .goOn }
  ) -> FinishedRun {
    var execution = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: options.seed)
    var trace = TraceRecorder(execution.deployment, linksCauses: linksCauses)
    if !recording { execution.finishForgetting(pace: pace) }
    if recording, fewRounds { execution.skipLoops() }
    var attempts = recording && linksCauses ? AttemptRecorder(execution.deployment) : nil
    func record(_ execution: inout Execution) {
      while let action = execution.advance(pace: pace) {
        let (events, step, now) = (execution.simulator.events, execution.simulator.steps, execution.simulator.now)
        let owners = attempts?.record(events, step: step, at: now) ?? []
        trace.record(action, events, execution.simulator.interferences, owners: owners, step: step, at: now)
      }
    }
    if recording { record(&execution) }
    if execution.hasSkippedTooMuch || execution.skippedRounds > 0 && execution.firstRest == .settled {
      return execute(deployment, plan, options, recording: true, linksCauses: linksCauses, pace: pace)
    }
    var run = FinishedRun(
      plan: plan, deployment: deployment, execution: execution,
      judgement: execution.isStopped ? nil : execution.judgement, trace: trace.events)
    if showsRecovery { run.attempts = attempts?.attempts(atEndOf: execution) }
    if recording, showsRecovery, execution.isRecoveryConfirmed {
      execution.beginRecovery()
      record(&execution)
      run.recoveryTrace = Array(trace.events[run.trace.count...])
    }
    return run
  }
}

/// A run that came to rest, or was cut.
package struct FinishedRun {
  let plan: RunPlan
  let deployment: Deployment
  @Boxed package private(set) var execution: Execution
  /// Nil for a run that was stopped: it would be wrong, and a judge of a long run takes its time.
  package let judgement: Judgement?
  package let trace: [TraceEvent]
  /// As `ScenarioReport.recoveryTrace`.
  var recoveryTrace: [TraceEvent] = []
  /// Nil unless the run is printed.
  var attempts: RunAttempts?
  /// True where somebody outside stopped it: what is unfinished then says nothing about the design.
  package var isStopped: Bool { judgement == nil }

  package func report(in loaded: LoadedGraph) -> ScenarioReport {
    var report = ScenarioReport(name: plan.name)
    report.faults = plan.faults.map(FaultText(graph: execution.deployment.graph).named)
    report.expected = plan.outcome?.sorted()
    report.steps = execution.simulator.steps
    report.stateHash = execution.stateHash
    report.isComplete = execution.isComplete && !isStopped
    (report.trace, report.recoveryTrace) = (trace, recoveryTrace)
    (report.recoveryStep, report.isRecoveryConfirmed) = (execution.recoveryStep, execution.isRecoveryConfirmed)
    report.span = plan.position.map {
      SourceSpan(loaded.decoded.sources.span(ofScenario: $0), in: loaded.decoded.source)
    }
    report.unstruck = isStopped ? [] : execution.unstruck.map(FaultText(graph: deployment.graph).named)
    report.isEndless = execution.isEndless && (!execution.facts.neverHeals || execution.recoveryStep != nil)
    report.isBottomless = report.isEndless && execution.isBottomless
    report.load = execution.loadReport
    guard let judgement else { return report }
    report.overloadSpan = judgement.anomalies.lazy.compactMap(\.expectation).first.flatMap(loaded.span)
    report.outcome = judgement.outcome
    report.hasUnexplainedLoss = judgement.hasUnexplainedLoss && !report.outcome.contains(.lost)
    // Only if declared: files from before 0.5.0 leave this LOST out, and keep passing.
    if report.hasUnexplainedLoss, plan.outcome?.contains(.lost) == true {
      report.outcome = (report.outcome + [.lost]).sorted()
    }
    report.requests = judgement.requestReports(in: deployment.graph)
    if report.isComplete {
      report.mismatches = plan.claims.compactMap { ClaimMismatch($0, judgement, in: deployment.graph) }
    }
    report.violated = judgement.expectations.filter { !$0.holds }.map { $0.expectation.name(in: deployment.graph) }
    report.failures = judgement.violations.map { FailureID($0.cause, in: deployment.graph) }.withoutRepeats
    let isAsWanted = plan.outcome.map { $0.sorted() == report.outcome } ?? report.violated.isEmpty
    let ridesOut = judgement.violations.allSatisfy { $0.cause.failure?.breaksRidesOut != true }
    report.passed = isAsWanted && ridesOut && report.unstruck.isEmpty && report.mismatches.isEmpty
    report.anomalies = judgement.anomalies.map { $0.report(in: deployment.graph) }
    report.failed = judgement.failed
    report.excused = judgement.outcome.filter { code in
      code != .parked && judgement.anomalies.allSatisfy { $0.code != code || $0.isExcused }
    }
    report.excuses = judgement.excused.map { ExcuseReport($0, in: deployment.graph) }
    let gaveUp = judgement.violations.compactMap { $0.cause.failure?.abandonedBy }
    report.gaveUp = eachOnce(gaveUp).map { deployment.graph[$0].name }
    return report
  }
}

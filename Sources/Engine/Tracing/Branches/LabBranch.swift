import ClusterModel
package import GraphNodes
package import LabEngine
package import LogDescriptors
import Primitives
package import ProgressGraph
package import Properties
package import Results
import Simulation

/// One branch: a run from the start to its tip, with snapshots to return to.
package struct LabBranch: Sendable {
  /// What makes it another run than every other.
  package enum Beginning: Sendable {
    case run(RunPlan)
    /// Something done to another branch at a step of it.
    case fork(LabPoint, Intervention)
  }

  package var name: String
  /// Left out of lists; nothing of it is lost.
  package var isDeleted = false
  package let beginning: Beginning
  /// What was done by hand on the way here, in order; the last one began this branch.
  package let interventions: [(step: Int, saved: SavedIntervention)]
  /// What other versions made of it, where that was something else; the oldest first.
  package var earlier: [RunOutcome] = []
  package let chronology: Chronology
  package let trace: [TraceEvent]
  package let attempts: RunAttempts
  package let commits: [LogCommit]
  /// Those of the traced steps, in order.
  package private(set) var decisions: [RunDecision]
  let marks: [BranchSummary.Mark]
  package let traffic: Traffic
  /// The messages that were lost, in the order of their ends.
  package let losses: [Passage]
  package let logTraffic: LogTraffic
  package let activity: Activity
  package let anomalyMap: AnomalyMap
  package let anomalyClock: AnomalyClock
  package let judgement: Judgement
  package let coverage: SearchCoverage
  /// Nil for a load that is not charted.
  package let load: LoadReport?
  package let tip: Int
  /// At the tip.
  package let stateHash: UInt64
  /// True when the bound on steps cut it before it settled.
  package let isCut: Bool
  /// The expectations that the branch does not put to the test, each with the reason.
  package let untested: [Expectation: String]
  /// After how many steps it was clear that the run never comes to rest; nil for one that does, or may.
  package let endlessAfter: Int?
  private let codes: [String]
  /// `clean`, or its anomalies, as in `DUP charge`.
  package let outcome: String
  /// At the tip; nil for a design.
  package let standaloneLog: (any StandaloneLog)?
  /// As `LabTrack.tracedSteps`; nil if the whole branch is traced.
  package let tracedSteps: Int?
  /// How many of its faults never strike.
  package let unstruckCount: Int
  private let checkpoints: Checkpoints
  private let lastStep: Int

  /// Runs are cut here: about what a person can look through.
  package static let stepLimit = 100_000
  /// The same for a run that is looked at through its charts.
  package static func stepLimit(with load: Load) -> Int { load.isCharted ? 10_000_000 : stepLimit }

  /// Runs to the end from `start`, which is at step 0, or at the fork with the intervention applied.
  ///
  /// - Parameter parent: the branch it leaves; the steps before the fork are its steps.
  private init(
    name: String, _ beginning: Beginning, from start: LabTrack, of parent: LabBranch? = nil,
    by saved: SavedIntervention? = nil, until lastStep: Int, progress: (RunStep) -> Pace
  ) {
    self.name = name
    self.beginning = beginning
    self.lastStep = lastStep
    var checkpoints = Checkpoints(from: start, after: parent?.checkpoints)
    var commits = parent?.commits.filter { $0.step <= start.step } ?? []
    decisions = parent?.decisions.filter { $0.step < start.step } ?? []
    let inherited = parent?.interventions.filter { $0.step <= start.step } ?? []
    interventions = inherited + (saved.map { [(start.step, $0)] } ?? [])
    var chronology = parent?.chronology.prefix(through: start.step) ?? Chronology(start.execution.deployment)
    var logTraffic = parent?.logTraffic.prefix(through: start.step, in: start.execution.deployment) ?? LogTraffic()
    var activity = parent?.activity.prefix(through: start) ?? Activity()
    var track = start
    var trace = Array(parent?.trace.prefix(start.trace.taken) ?? [])
    var recorder =
      start.isTraced ? parent?.recorder(at: start.step) ?? AttemptRecorder(start.execution.deployment) : nil
    func goesOn() -> Bool {
      guard track.step < lastStep else { return false }
      guard track.step.isMultiple(of: Execution.stepsPerQuestion) else { return true }
      return progress(RunStep(track.step, at: track.execution.simulator.now)) == .goOn
    }
    while track.step < track.tracedSteps, goesOn(), track.advance(owners: { recorder?.record($0) ?? [] }) {
      trace += track.latestEvents
      chronology.record(track)
      logTraffic.record(track.execution)
      activity.record(track)
      if let decision = RunDecision(madeIn: track) { decisions.append(decision) }
      commits += track.commits.advanced.map { LogCommit(step: track.step, log: $0) }
      checkpoints.offer(track)
    }
    attempts =
      recorder?.attempts(atEndOf: track.execution) ?? parent?.attempts
      ?? RunAttempts(deployment: start.execution.deployment)
    traffic = start.isTraced ? track.traffic.traffic : parent?.traffic ?? Traffic()
    while track.step >= track.tracedSteps, track.execution.ending == nil, goesOn(), track.advance() {
      trace += track.latestEvents
      chronology.record(track)
      checkpoints.offer(track)
    }
    tracedSteps = track.isTraced ? nil : track.tracedSteps
    unstruckCount = track.execution.unstruck.count
    (self.checkpoints, self.commits, self.chronology) = (checkpoints, commits, chronology)
    (self.logTraffic, self.activity) = (logTraffic, activity)
    tip = track.step
    load = track.execution.load.isCharted ? track.execution.loadReport : nil
    stateHash = track.execution.stateHash
    self.trace = trace
    // Under load, failures would cover the whole timeline; the charts show them.
    let marksFailures = load == nil
    marks = trace.filter { $0.kind.isMark && (marksFailures || $0.kind != .failure) }.map {
      BranchSummary.Mark(step: $0.step, kind: $0.kind)
    }
    losses = traffic.passages.filter { Journey($0).loss != nil }.sorted {
      $0.ended?.number ?? 0 < $1.ended?.number ?? 0
    }
    let end = Self.end(of: track.execution)
    judgement = end.judgement
    untested = end.untested(by: judgement)
    anomalyClock = AnomalyClock(trace, tip: tip, isWhole: track.isTraced)
    anomalyMap = AnomalyMap(
      judgement, trace: track.isTraced ? trace : [], clock: anomalyClock, in: start.execution.deployment)
    endlessAfter = end.isEndless ? end.simulator.steps : nil
    coverage = track.execution.coverage
    isCut = track.execution.rest == nil
    standaloneLog = track.execution.standaloneLog
    let violation = standaloneLog?.brokenInvariant
    codes = violation.map { [$0.id] } ?? judgement.outcome.map(\.rawValue)
    outcome = violation.map { "\($0.id) \($0.name)" } ?? judgement.words(in: start.execution.deployment.graph)
  }

  /// Records the attempts up to a step again. In a snapshot, the recorder would be copied at every step of the lab.
  private func recorder(at step: Int) -> AttemptRecorder {
    var recorder = AttemptRecorder(attempts.deployment)
    for (start, end) in zip(checkpoints.forks, checkpoints.forks.dropFirst() + [tip]) where start < step {
      var run = track(at: start, from: nil).execution
      while run.simulator.steps < min(end, step), run.advance() != nil { recorder.record(run) }
    }
    return recorder
  }

  /// A run that was cut may be one that is busy for ever. Whether it is shows behind the steps that are kept, and then
  /// it is judged as such, like everywhere else; a run that comes to rest behind them stays undecided.
  package static func end(of run: Execution) -> Execution {
    guard run.rest == nil, run.canProveEndless else { return run }
    var ahead = run
    while ahead.simulator.steps < judgedSteps, ahead.advance(pace: { .goOn }) != nil {}
    return ahead.isEndless ? ahead : run
  }

  /// Beyond the patience with usual loads.
  private static let judgedSteps = 500_000

  /// A run from the start.
  package init(
    _ plan: RunPlan, name: String, _ options: RunOptions, in deployment: Deployment, _ how: BranchOptions = .init(),
    pace: () -> Pace = { .goOn }
  ) {
    let start = LabTrack(deployment, plan, options, tracedSteps: how.tracedSteps(of: plan))
    let lastStep = min(Self.stepLimit(with: plan.load), how.tracesAll ? start.tracedSteps : .max)
    self.init(name: name, .run(plan), from: start, until: lastStep) { pace() == .stop ? .stop : how.progress($0) }
  }

  /// The branch on which something is done at a point of this one; nil where it has no meaning there.
  ///
  /// - Parameters:
  ///   - state: the run at that step; found where it is not given.
  ///   - saved: what was done at first, where this does it again: a later version may come closer to that.
  package func fork(
    _ point: LabPoint, _ intervention: Intervention, name: String, in deployment: Deployment,
    from state: LabTrack? = nil, redoing saved: SavedIntervention? = nil, progress: (RunStep) -> Pace = { _ in .goOn }
  ) -> LabBranch? {
    var start = state ?? track(at: point.step, from: nil)
    let saved = saved ?? SavedIntervention(intervention, on: start, at: chronology.anchor(of: point.step))
    guard start.apply(intervention) else { return nil }
    return LabBranch(
      name: name, .fork(point, intervention), from: start, of: self, by: saved, until: lastStep, progress: progress)
  }

  /// This run with what somebody did to another one.
  package func redoing(_ interventions: [SavedIntervention], in deployment: Deployment) throws(Obstacle) -> LabBranch {
    var branch = self
    for saved in interventions {
      let point = LabPoint(branch: 0, step: branch.step(for: saved))
      let intervention = try branch.intervention(like: saved, at: point.step)
      branch = branch.fork(point, intervention, name: name, in: deployment) ?? branch
    }
    return branch
  }

  /// The same load, faults and choices are the same run, whatever they are called.
  package func isRun(of plan: RunPlan) -> Bool {
    guard case .run(let own) = beginning else { return false }
    return own.load == plan.load && own.faults == plan.faults && own.choices == plan.choices
  }

  package func isFork(at point: LabPoint, with intervention: Intervention) -> Bool {
    guard case .fork(point, let own) = beginning else { return false }
    return own == intervention
  }

  package var origin: LabPoint? {
    switch beginning {
    case .run: nil
    case .fork(let point, _): point
    }
  }

  package var listed: BranchSummary {
    let summary =
      switch beginning {
      case .run(let plan): plan.faults.map(\.text).joined(separator: " ")
      case .fork(_, let intervention): intervention.text
      }
    return BranchSummary(
      name: name, origin: origin, tip: tip, summary: summary, codes: codes, marks: marks, isDeleted: isDeleted,
      earlier: earlier, outcome: outcome, instants: chronology.instants)
  }

  /// The run at its tip, where it knows that nothing is left to do.
  package var finished: Execution {
    var end = track(at: tip, from: nil)
    if !isCut { _ = end.advance() }
    return end.execution
  }

  /// Shows every state of this branch, from its first step on, until `visit` has seen enough.
  package func walk(_ visit: (LabTrack) -> Pace) {
    let snapshots = checkpoints.tracks
    var track = snapshots[0]
    var next = 1
    while visit(track) == .goOn, track.step < tip, track.advance() {
      // At the step of a fork the snapshot has the injected fault, and the track does not.
      guard next < snapshots.count, snapshots[next].step == track.step else { continue }
      track = snapshots[next]
      next += 1
    }
  }

  /// How many steps `track(at:from:)` has to run.
  package func distance(to step: Int, from nearby: LabTrack?) -> Int {
    step - checkpoints.latest(by: step, or: nearby).step
  }

  /// The run at a step of this branch, 0...tip.
  ///
  /// - Parameter nearby: a track of this branch to go on from where it is nearer than every snapshot.
  package func track(at step: Int, from nearby: LabTrack?) -> LabTrack {
    precondition((0...tip).contains(step), "a step outside of the branch")
    var track = checkpoints.latest(by: step, or: nearby)
    while track.step < step, track.advance() {}
    return track
  }
}

extension Judgement {
  /// What went wrong and with what: a cure may help against one of two things that are doubled.
  fileprivate func words(in graph: Graph) -> String {
    let words = anomalies.map { "\($0.code.rawValue) \($0.subject.name(in: graph))" }
      .withoutRepeats
    return words.isEmpty ? "clean" : words.joined(separator: " + ")
  }
}

extension TraceEvent.Kind {
  /// True for what a branch is remembered by: it has a mark on the timeline.
  fileprivate var isMark: Bool {
    switch self {
    case .fault, .recovery, .anomaly, .failure: true
    case .effect, .message, .timer, .log, .note: false
    }
  }
}

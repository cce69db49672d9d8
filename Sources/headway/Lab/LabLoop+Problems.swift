import Checking
import LabEngine
import LabUI
import ProgressGraph
import Results
import Stepping
import Tracing

/// The check behind the list of problems, and the runs and explanations of its findings.
extension LabLoop {
  /// A larger design would keep a core busy for minutes without being asked.
  private static let mostNodesCheckedOnOpening = 100

  /// In a lesson, the list would give the answers away.
  func startFirstCheck() {
    if let checked { return handle(.listed(checked.report)) }
    guard room == nil, (1...Self.mostNodesCheckedOnOpening).contains(session.graph.nodes.count) else {
      if state.opening == .awaitingCheck { state.opening = .over }
      return
    }
    startCheck(faults: 1, isAutomatic: true)
  }

  func requestCheck(faults: Int) {
    if let checked, checked.faults >= faults { return handle(.checked(checked.report)) }
    if runningCheck?.faults ?? 0 < faults { startCheck(faults: faults, isAutomatic: false) }
    awaitsCheck = true
    lookAfterCheck(waiting: 20)
    if let job = jobs[.check]?.job { handle(.busy(job.words)) }
  }

  private var runningCheck: (faults: Int, isAutomatic: Bool)? {
    if case .check(let faults, let isAutomatic)? = jobs[.check]?.task { (faults, isAutomatic) } else { nil }
  }

  /// The automatic check goes on in the background, or the title would stay without a verdict.
  func stopRequestedCheck() {
    awaitsCheck = false
    guard runningCheck?.isAutomatic == false else { return }
    jobs.cancel(.check)
    if checked == nil { handle(.checking(.stopped, found: nil)) }
    // A check of pairs may have replaced the automatic one.
    startFirstCheck()
  }

  private func startCheck(faults: Int, isAutomatic: Bool) {
    jobs.start(.check(faults: faults, isAutomatic: isAutomatic), "checking") { [design, lastFailures] in
      .checked(design.check(faults: faults, after: lastFailures, $0), faults: faults)
    }
    handle(.checking(.running("checking"), found: nil))
  }

  func lookAfterCheck(waiting milliseconds: Int = 0) {
    guard let job = jobs[.check]?.job else { return }
    if case .checked(let report, let faults)? = jobs.takeResult(of: .check, within: milliseconds) {
      finishCheck(report, faults: faults)
      return lookAfterLesson()
    }
    let status = ProblemList.Status.running(job.words)
    // While pairs of faults are tried, the complete list of the single faults stays.
    if checked == nil, case .found(let found, let isDue)? = job.takePartialResult() {
      lastFailures = found
      handle(.checking(status, found: found))
      if isDue, found.contains(where: { !$0.isDeclared }) { handle(.failedEarly) }
    } else if status != state.problems.status {
      handle(.checking(status, found: nil))
    }
  }

  private func finishCheck(_ report: GraphReport, faults: Int) {
    let wasAwaited = awaitsCheck
    (checked, awaitsCheck) = ((faults, report), false)
    lastFailures = report.search?.violations ?? []
    if wasAwaited { handle(.busy("")) }
    handle(wasAwaited ? .checked(report) : .listed(report))
  }

  func showFinding(_ position: Int) {
    guard let violation = state.problems.violations.dropFirst(position).first,
      let plan = Lab.plan(of: violation.shrunk, in: design.loaded)
    else { return handle(.failed("cannot parse the faults of this finding")) }
    show(plan, finding: .anomaly(violation.code, subject: violation.subject))
  }

  func runDefault() {
    guard let harm = state.problemOfStory?.harmfulDefault else { return }
    begin("running with \(harm.words)") { [design] _ in
      let run = DefaultRun(harm, of: design.loaded, seed: design.options.seed)
      return .event(run.map(AppEvent.ranDefault) ?? .failed("the run of this warning cannot be repeated"))
    }
  }

  func show(_ run: RunSpecification, finding: Riddle?) {
    guard var plan = session.plan(of: run) else { return handle(.failed("cannot parse the faults of this run")) }
    // Under such a name, it is not listed among the user's own runs.
    if case .anomaly(let code, let subject)? = finding { plan.name = "\(code.rawValue)-\(subject)" }
    show(plan, finding: finding)
  }

  /// Runs a plan and goes to the step of the finding; without one, to the first violation or the end.
  func show(_ plan: RunPlan, finding: Riddle?) {
    // While the user moves through the list, the next problem replaces this one.
    begin("running \(plan.name)", as: .request(givesWay: state.focus.isAboutProblems)) { [session] work in
      var copy = session
      copy.start(plan)
      let shown = finding.flatMap(copy.step) == nil ? copy.leadingFailure { work.pace() } : finding
      copy.go(to: shown.flatMap(copy.step) ?? .max)
      return .session(copy, then: .found(shown))
    }
  }

  /// Shows the story of the run that the command line names.
  func openOnRun() {
    let failure = session.leadingFailure()
    session.go(to: failure.flatMap(session.step) ?? .max)
    handle(.session(session.history, session.moment))
    state.openStory(of: failure)
    state.opening = .onRun
  }

  func explain(_ riddle: Riddle) {
    begin("looking for the cause") { [session] work in
      .explained(session.explain(riddle) { work.pace() }, branch: session.point.branch)
    }
  }
}

import Checking
import LabEngine
import LabUI
import ProgressGraph
import Remedies
import Reporting
import Results
import Stepping

/// The design that a lab is open on, for what takes more than its session: checking it, saving failures of it.
struct LabDesign: Sendable {
  let loaded: LoadedGraph
  let options: RunOptions
  /// The graph file; nil for a run or a session that was opened from a file of its own.
  let path: String?

  private var savedRuns: [SavedRun] { path.map { Regressions.runs(beside: .file(path: $0)) } ?? [] }

  var fixRequest: FixRequest {
    var request = FixRequest(run: options, rules: RuleArguments.ofProject)
    request.savedRuns = savedRuns
    return request
  }

  func checkOptions(faults: Int) -> CheckOptions {
    var checking = CheckOptions(run: options, rules: RuleArguments.ofProject, faults: faults)
    // The lab runs a failure again when it is opened.
    checking.isTraced = false
    checking.isFinal = true
    checking.offersTolerances = true
    checking.depth = DepthOption.ofProject ?? .full
    return checking
  }

  /// - Parameter earlier: the failures of the design before an edit. They are repeated first.
  func check(faults: Int, after earlier: [ViolationReport] = [], _ work: LabJob) -> GraphReport {
    var checking = checkOptions(faults: faults)
    checking.firstSites = Set(earlier.flatMap(\.faults).compactMap(\.site))
    let early = EarlyFailures(of: loaded.graph) { work.publish(.found($0, isDue: $1)) }
    var observer = FindingsObserver(early.receive)
    observer.earlierFailures = earlier
    var report = Lab.check(
      loaded, checking, regressions: savedRuns, crew: Workers.all, onFindings: observer,
      earlyStop: DepthOption.ofProject == nil ? EarlyStop() : nil
    ) { status in
      early.note(status)
      return work.pace("checking: \(status.words)")
    }
    report.addBlames(of: loaded, options, includesDeclared: true) { work.pace("checking: the cause of each failure") }
    if !report.provenProblems.contains(where: { $0.severity == .error }) {
      report.measureLimits(of: loaded, options, crew: Workers.all) { work.pace("checking: outage limits") }
    }
    report.tryDefaultsAfterPass(of: loaded, checking, known: nil, crew: Workers.all) {
      work.pace("checking: the defaults of real clients")
    }
    return report
  }

  func study(_ graph: Graph, _ work: LabJob) -> LabResult {
    let question = LoadQuestion(options)
    if let obstacle = question.obstacle(in: graph) { return .event(.failed(obstacle)) }
    return .studied(
      Lab.study(
        loaded, question, crew: Workers.all, onResult: { work.publish(.studied($0)) },
        progress: { work.pace($0.words(at: $1, of: $2)) }))
  }

  /// Saves the run that a session shows, in the fewest actions, where `headway check` replays it first.
  func saveRegression(_ session: LabSession, _ work: LabJob) -> AppEvent {
    guard let path else { return .failed("this lab was opened without a graph file to save it beside") }
    guard let (run, violation) = session.regression(of: loaded, pace: { work.pace() }) else {
      return .failed("this run has no violation to save")
    }
    var report = Lab.report(on: loaded)
    report.search = SearchReport(faults: 0, runs: 0, states: 0, isComplete: true)
    report.search?.violations = [violation]
    do {
      let file = try Regressions.save(run, beside: path, as: report.fileName(ofViolation: 0))
      return .told("saved as \(file): headway check replays it first")
    } catch {
      return .failed(error.message)
    }
  }
}

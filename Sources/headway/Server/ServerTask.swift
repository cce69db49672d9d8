import Checking
import LabEngine
import LanguageServer
import ProgressGraph
import Reporting
import Results
import Synchronization

/// The work that the language server does in the background.
enum ServerTask: JobTask {
  enum Slot: Equatable {
    case check
    case request(RequestID)
  }

  /// Of the design at this path. Checks are numbered, for the editor's display of progress.
  case check(design: String, number: Int)
  /// The actions for some marks of these designs.
  case actions(RequestID, designs: [String])

  var slot: Slot {
    switch self {
    case .check: .check
    case .actions(let id, _): .request(id)
    }
  }
}

/// What a job of the server returns or publishes.
indirect enum ServerResult: Sendable {
  /// As a partial result, it lacks advice and the remedy. During the search it has only the failures so far.
  case checked(GraphReport, isSearching: Bool = false)
  case actions([CodeAction])
}

extension ProjectDesign {
  /// What `headway check` reports, with the story of every failure. Publishes the findings before it looks for help.
  ///
  /// - Parameter earlier: the failures of the design before an edit. They are repeated first.
  func check(at path: String, after earlier: [ViolationReport], _ work: Job<ServerResult>) -> GraphReport {
    let pace: @Sendable () -> Pace = { work.pace() }
    let crew = Workers.all
    let options = LabDesign(loaded: loaded, options: RunOptions(), path: path).checkOptions(faults: 1)
    let (observer, early) = observer(options.run, after: earlier, work)
    var report = Lab.check(
      loaded, options, regressions: Regressions.runs(beside: .file(path: path)), crew: crew, onFindings: observer,
      earlyStop: DepthOption.ofProject == nil ? EarlyStop() : nil
    ) { status in
      early.note(status)
      return pace()
    }
    guard pace() == .goOn else { return report }
    report.tryDefaultsAfterPass(of: loaded, options, known: nil, crew: crew, pace: pace)
    addStories(to: &report, options.run, pace: pace)
    work.publish(.checked(adding(drift, to: report)))
    if report.verdict(failOn: .error) == .fail {
      let form = Delivery.Form(format: .sarif)
      report.addHelp(for: form, of: loaded, options, failOn: .error, crew: crew, pace: pace)
    }
    var drift = drift
    drift.findDependences(in: loaded, options.run, crew: crew, pace: pace)
    return adding(drift, to: report)
  }

  /// Publishes the first failures when due, and again whenever their number has doubled, since stories cost runs too.
  private func observer(_ options: RunOptions, after earlier: [ViolationReport], _ work: Job<ServerResult>)
    -> (FindingsObserver, EarlyFailures)
  {
    let latest = Mutex((report: Lab.report(on: loaded), published: 0))
    let early = EarlyFailures(of: loaded.graph) { found, isDue in
      let failing = found.filter { !$0.isDeclared }
      let (before, published) = latest.withLock { $0 }
      guard isDue, failing.count >= max(1, 2 * published) else { return }
      latest.withLock { $0.published = failing.count }
      var report = before
      report.search = SearchReport(faults: 1, runs: 0, states: 0, isComplete: false, violations: failing)
      addStories(to: &report, options) { work.pace() }
      work.publish(.checked(adding(drift, to: report), isSearching: true))
    }
    var observer = FindingsObserver(early.receive)
    observer.beforeSearch = { report in latest.withLock { $0.report = report } }
    observer.earlierFailures = earlier
    return (observer, early)
  }

  private func addStories(to report: inout GraphReport, _ options: RunOptions, pace: @escaping () -> Pace) {
    report.addBlames(of: loaded, options, pace: pace)
    // The violations of sections have their traces already.
    guard report.search?.sections == nil, var tracer = FailureTracer(loaded, options) else { return }
    tracer.isBrief = true
    tracer.trace(in: &report, pace: pace)
  }

  /// What `headway lint` reports.
  func lint() -> GraphReport { adding(drift, to: Lab.lint(loaded, RuleArguments.ofProject)) }

  private func adding(_ drift: CodeDrift, to report: GraphReport) -> GraphReport {
    var report = report
    drift.add(to: &report, RuleArguments.ofProject)
    return report
  }
}

import Checking
import LabEngine
import LanguageServer
import Reporting
import Results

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
  /// As a partial result, it lacks advice and the remedy.
  case checked(GraphReport)
  case actions([CodeAction])
}

extension ProjectDesign {
  /// What `headway check` reports, with the story of every failure. Publishes the findings before it looks for help.
  func check(at path: String, _ work: Job<ServerResult>) -> GraphReport {
    let pace: @Sendable () -> Pace = { work.pace() }
    let options = LabDesign(loaded: loaded, options: RunOptions(), path: path).checkOptions(faults: 1)
    var report = Lab.check(
      loaded, options, regressions: Regressions.runs(beside: .file(path: path)), crew: Workers.all,
      earlyStop: DepthOption.ofProject == nil ? EarlyStop() : nil
    ) { _ in pace() }
    guard pace() == .goOn else { return report }
    report.tryDefaultsAfterPass(of: loaded, options, known: nil, crew: Workers.all, pace: pace)
    report.addBlames(of: loaded, options.run, pace: pace)
    // The violations of sections have their traces already.
    if report.search?.sections == nil, var tracer = FailureTracer(loaded, options.run) {
      tracer.isBrief = true
      tracer.trace(in: &report, pace: pace)
    }
    work.publish(.checked(adding(drift, to: report)))
    if report.verdict(failOn: .error) == .fail {
      report.addHelp(for: Delivery.Form(format: .sarif), of: loaded, options, failOn: .error, pace: pace)
    }
    var drift = drift
    drift.findDependences(in: loaded, options.run, pace: pace)
    return adding(drift, to: report)
  }

  /// What `headway lint` reports.
  func lint() -> GraphReport { adding(drift, to: Lab.lint(loaded, RuleArguments.ofProject)) }

  private func adding(_ drift: CodeDrift, to report: GraphReport) -> GraphReport {
    var report = report
    drift.add(to: &report, RuleArguments.ofProject)
    return report
  }
}

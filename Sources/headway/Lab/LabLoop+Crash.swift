import LabEngine
import LabUI
import Primitives
import Results
import Stepping
import Tracing

/// The runs behind the crash line.
extension LabLoop {
  /// Most crashes are over within this many steps, which a frame can wait for.
  private static let stepsPerFrame = 2_000

  func lookAfterCrashPreview() {
    guard let node = state.missingPreview else { return jobs.cancel(.crashPreview) }
    let task = LabTask.crashPreview(node, session.point)
    if jobs[.crashPreview]?.task != task {
      jobs.cancel(.crashPreview)
      if let quick = previewCrashInFrame(of: node) { return handle(.previewed(quick)) }
    }
    let result = jobs.poll(task, "running the crash") { [session] job in
      .event(
        session.previewCrash(of: node) { job.pace() }.map(AppEvent.previewed)
          ?? .failed("the crash was not run to its end"))
    }
    if case .event(let event)? = result { handle(event) }
  }

  private func previewCrashInFrame(of node: NodeID) -> CrashPreview? {
    var steps = 0
    return session.previewCrash(of: node) {
      steps += Execution.stepsPerQuestion
      return steps > Self.stepsPerFrame ? .stop : .goOn
    }
  }

  /// Opens the run of the crash line, on the first failure that the crash adds.
  func crash(_ node: NodeID) {
    begin("running the crash") { [session] work in
      var copy = session
      let preview = session.previewCrash(of: node) { work.pace() }
      guard copy.intervene(session.crash(of: node)) else { return .event(.failed("this node cannot crash here")) }
      let added = preview?.ending?.failures.first { preview?.usual.failures.contains($0) == false }
      let failure = added.map { .anomaly($0.code, subject: $0.subject) } ?? copy.firstFailure
      copy.go(to: failure.flatMap(copy.step) ?? .max)
      return .session(copy, then: .crashed(failure))
    }
  }
}

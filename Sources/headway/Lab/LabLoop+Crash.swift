import LabEngine
import LabUI
import Primitives
import Results
import Stepping
import Tracing

/// The runs behind the crash line.
extension LabLoop {
  struct RunningPreview {
    let node: NodeID
    let point: LabPoint
    let work: SideWork
  }

  /// Most crashes are over within this many steps, which a frame can wait for.
  private static let stepsPerFrame = 2_000

  func lookAfterCrashPreview() {
    let node = state.missingPreview
    if let running = previewing, running.node == node, running.point == session.point {
      guard case .event(let event)? = running.work.result() else { return }
      previewing = nil
      return handle(event)
    }
    previewing.take()?.work.letGo()
    guard let node else { return }
    var steps = 0
    let quick = session.previewCrash(of: node) {
      steps += Execution.stepsPerQuestion
      return steps > Self.stepsPerFrame ? .stop : .goOn
    }
    if let quick { return handle(.previewed(quick)) }
    let work = SideWork("running the crash") { [session] work in
      .event(
        session.previewCrash(of: node) { work.pace() }.map(AppEvent.previewed)
          ?? .failed("the crash was not run to its end"))
    }
    previewing = RunningPreview(node: node, point: session.point, work: work)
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

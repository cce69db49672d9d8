import CouplingRuns
import LabEngine
import LabUI
import Stepping

/// The outages and retries behind the Coupling, Safe and Outages views.
extension LabLoop {
  func lookAfterCoupling() {
    while let graph = state.unmeasuredGraph {
      // A small design is measured before its estimate could flash up.
      let result = jobs.poll(.coupling, "measuring outages", within: 50) { [design] job in
        .event(.measured(CouplingStudy(measuring: graph, design.options) { _, _ in job.pace() }))
      }
      guard case .event(let event)? = result else { return }
      handle(event)
    }
    // The user has left the view, and may come back to it.
    if case .event(let event)? = jobs.takeResult(of: .coupling) { handle(event) }
  }

  func show(_ witness: Witness) {
    begin("running \(witness.plan.name)") { [session] _ in
      var copy = session
      copy.start(witness.plan)
      copy.go(to: witness.step)
      return .session(copy, then: nil)
    }
  }
}

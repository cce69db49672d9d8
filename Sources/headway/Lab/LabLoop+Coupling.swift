import CouplingRuns
import LabEngine
import LabUI
import Stepping

/// The outages and retries behind the Coupling, Safe and Outages views.
extension LabLoop {
  func lookAfterCoupling() {
    while let work = measuring ?? startMeasuring() {
      // A small design is measured before its estimate could flash up.
      let result = work.result(within: measuring == nil ? 50 : 0)
      measuring = result == nil ? work : nil
      guard case .event(let event)? = result else { return }
      handle(event)
    }
  }

  private func startMeasuring() -> SideWork? {
    guard let graph = state.unmeasuredGraph else { return nil }
    return SideWork("measuring outages") { [design] work in
      .event(.measured(CouplingStudy(measuring: graph, design.options) { _, _ in work.pace() }))
    }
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

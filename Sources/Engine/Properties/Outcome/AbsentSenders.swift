import MachineContract
import Primitives
import ProgressGraph

/// Recognizes a run that has not ended because it leaves out an entry point
/// (docs/pass.md#signals-from-another-entry-point).
extension Evidence {
  /// True if work waits for a signal that only a further request would send.
  func awaitsAbsentSender(of links: [SignalLink]) -> Bool {
    guard !links.isEmpty else { return false }
    let starts = ledger.roots.compactMap { request -> Int? in
      switch RootNumber(request.root) {
      case .load: graph.defaultEntryPoint
      case .entry(let position, _): position
      case .tick: nil
      }
    }
    let waits = links.filter { $0.lacksSender(among: starts) }.map(\.wait)
    return ledger.works.indices.contains { work in endlessWaits(of: work).contains { waits.contains($0.step) } }
  }
}

extension WorkJudge {
  /// True if the run's end is not judged, because work waits for an entry point that it does not start.
  package var awaitsAbsentSender: Bool {
    guard !catalogue.signalLinks.isEmpty else { return false }
    return Evidence(ledger: ledger, catalogue: catalogue, facts: RunFacts()).awaitsAbsentSender(
      of: catalogue.signalLinks)
  }
}

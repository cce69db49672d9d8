import LabEngine
import LabUI
import Remedies
import Stepping

/// Suggested fixes in the lab: searches for them, runs one beside the design, and writes one to the file on request.
extension LabLoop {
  /// Starts the search for remedies. The user did not ask for it, so it yields to any work that the user requests.
  func offerRemedies() {
    if let remedies { return handle(.remedied(remedies)) }
    begin("trying remedies", givesWay: true) { [design] work in .remedied(design.remedies(work)) }
  }

  func tryFix(_ position: Int) {
    guard let design = remedies?.fixes[position].design, let graph = design.graph else { return }
    begin("running remedy \(position + 1)") { [session, options = self.design.options] _ in
      let other = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(design))
      return .event(.beside(Counterpart(other, file: "remedy \(position + 1)", remedy: position, following: session)))
    }
  }

  /// Writes the suggested fix with this index to the design's file. Returns true if the file was written.
  func applyFix(_ position: Int) -> Bool {
    guard let fix = remedies?.fixes[position], let path = design.path else { return false }
    do {
      try fix.write(beside: path)
      return true
    } catch {
      handle(.failed(error.message ?? "nothing was written"))
      return false
    }
  }
}

import Checking
import CouplingRuns
import LabEngine
import LabUI
import ProgressGraph
import Remedies
import Results
import Stepping
import Tracing

/// Comparisons in the lab: another design beside this one, and the decision card.
extension LabLoop {
  func openBeside(_ path: String) {
    compare("running \(path)") { [options = design.options] session throws(CommandFailure) in
      try Counterparts.open(path, following: &session, options)
    }
  }

  func compareWithFile() {
    guard let original = state.whatIf.design, let graph = original.graph else { return }
    compare("running both designs") { [options = design.options] session in
      let other = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(original))
      return Counterpart(other, file: "before the edits", following: session)
    }
  }

  /// Opens on the present run if the two designs differ in it, and otherwise looks for one in which they do.
  private func compare(
    _ words: String, _ open: @escaping @Sendable (inout LabSession) throws(CommandFailure) -> Counterpart
  ) {
    // A lesson asks about the run that it has set up.
    let searches = room == nil && session.graph.logAlone == nil
    let suspects = [checked, setAside?.checked].flatMap { $0?.report.labProblems.compactMap(\.run) ?? [] }
    begin(words) { [session, options = design.options] work in
      var copy = session
      var other: Counterpart
      do throws(CommandFailure) { other = try open(&copy) } catch {
        return .event(.rejected(error.message ?? "this design cannot be executed", place: nil))
      }
      if searches, !other.differs {
        let plan = Lab.run(differingIn: copy.graph, and: other.session.graph, suspects: suspects, options) {
          work.pace()
        }
        if let plan {
          copy.start(plan)
          other = Counterpart(other.session, file: other.file, following: copy)
        }
        other.seemsEqual = plan == nil
      }
      return copy.point.branch == session.point.branch ? .event(.beside(other)) : .session(copy, then: .beside(other))
    }
  }

  func decide(_ connection: Connection) {
    guard let draft = state.whatIf.draft else { return }
    begin("comparing a call, a queue and an event") { [design] work in
      do throws(DecisionCard.Failure) {
        let card = try DecisionCard(for: connection, of: draft, design.fixRequest, crew: SideWork.crew) {
          work.pace("trying \($0.noun)")
        }
        return .event(.decided(card))
      } catch {
        return if case .unchangeable(let reason) = error { .event(.failed(reason)) } else { .event(.failed("stopped")) }
      }
    }
  }

  /// Each side has the run of its own cell. A fault that is timed for one design could miss the other.
  func playCell() {
    guard let (evidence, titles, present) = state.selectedCell, let graph = evidence.design.graph else { return }
    begin("running both designs") { [session, options = design.options] _ in
      var other = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(evidence.design))
      guard let plan = other.plan(of: evidence.run) else { return .event(.failed("this run cannot be repeated")) }
      other.start(plan)
      var copy = session
      copy.start(present.flatMap(copy.plan) ?? .calm(of: copy.graph))
      copy.go(to: 0)
      return .session(copy, then: .beside(Counterpart(cell: other, titles: titles, beside: copy)))
    }
  }
}

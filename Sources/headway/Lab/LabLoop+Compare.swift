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
    compare("running \(path)", isEdit: false) { [options = design.options] session throws(CommandFailure) in
      try Counterparts.open(path, following: &session, options)
    }
  }

  func compareWithFile() {
    guard let original = state.whatIf.design, let graph = original.graph else { return }
    compare("running both designs", isEdit: true) { [options = design.options] session in
      let other = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(original))
      return Counterpart(other, file: "before the edits", following: session)
    }
  }

  /// Keeps a run that the user has chosen, or that an edit changes. Otherwise it looks for one in which the two differ.
  private func compare(
    _ words: String, isEdit: Bool,
    _ open: @escaping @Sendable (inout LabSession) throws(CommandFailure) -> Counterpart
  ) {
    // A lesson asks about the run that it has set up.
    let searches = room == nil && session.graph.logAlone == nil
    let suspects = [checked, setAside?.checked].flatMap { $0?.report.provenProblems.compactMap(\.run) ?? [] }
    let isChosen = !state.showsFoundRun && !session.isOnStandardRun
    let departure = state.departure
    begin(words) { [session, options = design.options] work in
      var copy = session
      var other: Counterpart
      do throws(CommandFailure) { other = try open(&copy) } catch {
        return .event(.rejected(error.message ?? "this design cannot be executed", place: nil))
      }
      if searches, isEdit ? !other.differs(from: copy) : !isChosen || other.obstacle != nil {
        let obstacle = isChosen ? other.obstacle : nil
        other = Counterparts.contrast(other, with: &copy, suspects: suspects, prefersOutage: !isEdit, options) {
          work.pace()
        }
        other.departure = departure
        other.remark = other.remark ?? obstacle.map { "your run does not fit both designs: \($0)" }
      }
      return copy.point == session.point ? .event(.beside(other)) : .session(copy, then: .beside(other))
    }
  }

  func decide(_ connection: Connection) {
    guard let draft = state.whatIf.draft else { return }
    begin("comparing a call, a queue and an event") { [design] work in
      do throws(DecisionCard.Failure) {
        let card = try DecisionCard(for: connection, of: draft, design.fixRequest, crew: Workers.all) {
          work.pace("trying \($0.noun)")
        } onProgress: {
          work.publish(.event(.decided($0)))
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

import MachineContract
import Primitives
import ProgressGraph

/// Compares a run of the original design with the same run of an edited one.
extension CalmRun {
  func differences(to edited: CalmRun, on input: Input) -> [BehaviorJudge.Difference] {
    var found: [BehaviorJudge.Difference] = []
    for name in (work + edited.work).map(\.name).withoutRepeats {
      let before = work.filter { $0.name == name }
      let after = edited.work.filter { $0.name == name }
      let evidence = "\(before.count) before and \(after.count) after, in \(input)"
      if after.count < owedCount(of: before, sharing: input.shared, in: edited) {
        found.append(.init(kind: .droppedWork, subject: name, evidence: evidence))
      } else if after.count > before.count, !mayAdd(after, in: edited) {
        found.append(.init(kind: .addedWork, subject: name, evidence: evidence))
      }
    }
    for (request, start) in zip(1..., input.starts) {
      let before = answers[request, default: []].map(\.answer)
      let after = edited.answers[request, default: []].map { asWritten($0.answer) }
      // A caller that timed out has learned nothing that a remedy could keep.
      let isRepaired = before.contains(.timeout) && after.count >= before.count
      guard before != after, !isRepaired else { continue }
      let evidence = "request \(request) got \(before) and gets \(after), in \(input)"
      found.append(.init(kind: .changedAnswer, subject: start, evidence: evidence))
    }
    return found
  }

  /// A `stop` that the author wrote tells the caller something. One that a remedy adds is a plain success.
  private func asWritten(_ answer: Answer) -> Answer {
    if case .stopped(let reason) = answer, design.name(spelled: reason) == nil { .reply("ok") } else { answer }
  }

  /// How much of this work, which has one name, the edited design must still do.
  private func owedCount(of work: [Work], sharing shared: [String], in edited: CalmRun) -> Int {
    // What the original sold beyond a counter's range is the defect, so a new guard may refuse it.
    let oversold = violations.contains(.state) ? edited.soldOutRequests.subtracting(soldOutRequests) : []
    let defective = staleWrites + work.filter { oversold.contains($0.unit.request) }
    let owed = Set(work).subtracting(defective).filter {
      !isHalfOfGroup($0) && !undoesOmittedWork($0, in: edited) && !isSecondWriter($0)
    }
    guard owed.allSatisfy({ isWantedOnce($0, forAnyOf: shared) }) else { return owed.count }
    return Dictionary(grouping: owed, by: \.unit.root).values.map(\.count).max() ?? 0
  }

  /// True if another handler of the node has made this write for the same request, which makes it a repeat.
  private func isSecondWriter(_ piece: Work) -> Bool {
    let step = design.graph[piece.step]
    guard case .write = step.verb, step.row == nil else { return false }
    let first = work.first { other in
      let isSameRequest = other.unit.root == piece.unit.root && other.unit.items == piece.unit.items
      return isSameRequest && other.name == piece.name && other.unit.node == piece.unit.node
    }
    return first?.unit.handler != piece.unit.handler
  }

  /// True if the file asks for all of a group or none, and the request did only a part.
  private func isHalfOfGroup(_ part: Work) -> Bool {
    let graph = design.graph
    let done = work.filter { $0.unit.request == part.unit.request }.map(\.name)
    guard !violations.isDisjoint(with: [.saga, .partial]) || failedRequests.contains(part.unit.request) else {
      return false
    }
    let groups = graph.expectations.allOrNone.map { $0.map { graph[$0] } }
    return groups.contains { $0.contains(part.name) && !$0.allSatisfy(done.contains) }
  }

  private func undoesOmittedWork(_ undo: Work, in edited: CalmRun) -> Bool {
    let graph = design.graph
    let done = edited.work.filter { $0.unit.request == undo.unit.request }.map(\.name)
    return graph.expectations.compensatedBy.contains {
      graph[$0.undoneBy] == undo.name && !done.contains(graph[$0.effect])
    }
  }

  /// True if the file asks for this work once for each value of one of these fields.
  private func isWantedOnce(_ piece: Work, forAnyOf shared: [String]) -> Bool {
    let graph = design.graph
    let step = graph[piece.step]
    if let row = step.row, step.isTransition { return setsState(step) && shared.contains(graph[row.field]) }
    if let row = step.row, isMarker(step), shared.contains(graph[row.field]) { return true }
    guard let counting = graph.expectations.oncePerValue.first(where: { graph[$0.effect] == piece.name }),
      shared.contains(graph[counting.field])
    else { return false }
    let movesRow = work.contains { graph[$0.step].row?.field == counting.field && setsState(graph[$0.step]) }
    // A request that is declined ends before it writes its marker, and `once` still counts by the marker's field.
    let hasMarker = design.steps(of: step.handler).map { graph[$0] }.contains {
      $0.writesRow && $0.row?.field == counting.field && isMarker($0)
    }
    return counting.isStated || (movesRow || hasMarker && duplicates.contains(piece.name)) && step.verb.key == nil
  }

  /// True for the write of a row whose handler ends if it finds that row.
  private func isMarker(_ write: Step) -> Bool {
    let graph = design.graph
    let reads = design.steps(of: write.handler).map { graph[$0] }.filter { $0.rowName == write.rowName }
    return reads.flatMap { $0.row?.found ?? [] }.contains { graph[$0].verb.endsHandler }
  }

  /// False for a write that adds to a counter.
  private func setsState(_ write: Step) -> Bool {
    if case .add = write.row?.change { false } else { true }
  }

  /// True for a remedy's own rows, the undo of a failed request, and work that the original wrongly leaves out.
  private func mayAdd(_ added: [Work], in edited: CalmRun) -> Bool {
    let graph = edited.design.graph
    guard let first = added.first, Set(added).count == added.count else { return false }
    let isUndo = graph.expectations.compensatedBy.contains { graph[$0.undoneBy] == first.name }
    if isUndo || graph.isCompensation(first.step) { return !failedRequests.isEmpty }
    if case .write(let name, _, _) = graph[first.step].verb, design.name(spelled: graph[name]) == nil { return true }
    let written = design.graph.stepIDs.count { design.graph.action(of: $0) == graph.action(of: first.step) }
    guard Set(added.map(\.step)).count <= max(1, written) else { return false }
    let haveTimedOut = added.allSatisfy { answers[$0.unit.request, default: []].contains { $0.answer == .timeout } }
    return isParked || haveTimedOut || !violations.subtracting([.dup]).isEmpty
  }
}

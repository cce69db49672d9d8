import GraphDrawing
import Primitives
import ProgressGraph
import Results
import Screen
import Tracing

/// Chooses the lines of a small box that say most about the work at this moment.
struct WorkLines {
  let box: Diagram.Box
  let story: PlaceStory
  let state: GraphState

  /// Whole lines only, in the order of their steps.
  ///
  /// - Parameter hasSpareRow: true if the key of the last step may take one more row.
  func choose(from all: [BoxLine], rows: Int, hasSpareRow: Bool, width: Int) -> [BoxLine] {
    let ranked = all.indices.compactMap { position -> (rank: Int, position: Int)? in
      let line = all[position]
      let gutter = line.role == .step ? BoxLine.gutter : 0
      // Without its step, `no key` would seem to be about the line above.
      let step = line.role == .warning ? BoxLine.gutter + length(all[position - 1]) : 0
      guard max(step, gutter + length(line)) <= width else { return nil }
      return rank(of: box.steps[line.step]).map { ($0, position) }
    }.sorted { $0 < $1 }.map(\.position)
    var chosen = Array(ranked.prefix(rows))
    if rows > 0, let next = ranked.dropFirst(rows).first, all[next].role != .step {
      let isKey = all[next].role == .note && box.steps[all[next].step].row == nil
      if hasSpareRow { chosen.append(next) } else if isKey { chosen[rows - 1] = next }
    }
    return chosen.sorted().map { all[$0] }
  }

  private func length(_ line: BoxLine) -> Int { TextWidth.of(line.text, glyphs: state.glyphs) }

  /// Lower is more important. Nil for a step of a branch that was not taken, and for an uneventful call off the map.
  private func rank(of step: Diagram.Step) -> Int? {
    if step.row != nil { return state.rows.isEmpty ? nil : 1 }
    guard let id = step.id else { return nil }
    let mark = state.request?.marks[id] ?? .notReached
    if step.effect != nil, story.effects.contains(step.effect) || state.stepsDoneOnce.contains(id) { return 0 }
    if box.showsKeys, step.key != nil || step.kind == .other && !step.policy.isEmpty { return 1 }
    if step.callsHiddenBox, !step.lacksKey, mark == .done || mark == .notReached { return nil }
    switch mark {
    case .current, .waiting, .failed, .undone: return step.isGuarded ? 2 : 3
    case .saved, .done, .uncommitted: return step.isGuarded ? 2 : step.lacksKey ? 4 : step.effect != nil ? 5 : 7
    case .notReached where isConditional(id): return isUndecided(id) ? 9 : nil
    case .notReached: return step.effect != nil || step.lacksKey ? 6 : 8
    }
  }

  /// True in a branch that a model or a person may yet pick. Without those, the box of an agent would be empty.
  private func isUndecided(_ step: StepID) -> Bool {
    guard let decision = state.graph.nesting(of: step).dropFirst().last(where: { state.graph[$0].verb.isDecision })
    else { return false }
    return [nil, .notReached, .current, .waiting].contains(state.request?.marks[decision])
  }

  private func isConditional(_ step: StepID) -> Bool {
    state.graph.blocks(around: step).contains { ![.transaction, .body, .strand].contains($0.kind) }
  }
}

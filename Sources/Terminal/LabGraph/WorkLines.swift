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
  let exits: [Drawing.Exit]
  /// The rows between the borders.
  let innerRows: Int

  /// Whole lines only, by row. A row at which a link starts has the step of that link, or none.
  ///
  /// - Parameters:
  ///   - rows: how many lines to choose.
  ///   - hasSpareRow: true if a key or an effect may take the bottom border.
  func choose(from all: [BoxLine], rows: Int, hasSpareRow: Bool, width: Int) -> [BoxLine?] {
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
    var lines = place(chosen.map { all[$0] }, hasSpareRow: hasSpareRow)
    // The steps of links make up for lines that found no row.
    for line in ranked.map({ all[$0] }) where line.role == .step && lines.count(where: { $0 != nil }) < chosen.count {
      if let row = exit(of: line), lines[row] == nil { lines[row] = line }
    }
    return lines
  }

  /// Leaves out what finds no row, the last first.
  private func place(_ chosen: [BoxLine], hasSpareRow: Bool) -> [BoxLine?] {
    var lines = [BoxLine?](repeating: nil, count: innerRows + (hasSpareRow ? 1 : 0))
    var open = lines.indices.filter { row in !exits.contains { $0.row == row } }
    var unlinked: [BoxLine] = []
    for line in chosen {
      let hasRow = unlinked.count < open.count { $0 < innerRows || isEssential(line) }
      guard let row = exit(of: line) else {
        if hasRow { unlinked.append(line) }
        continue
      }
      if lines[row] == nil {
        lines[row] = line
      } else if hasRow, let below = open.firstIndex(of: row + 1) {
        lines[open.remove(at: below)] = line
      }
    }
    if unlinked.count < open.count { open.removeAll { $0 == innerRows } }
    // The sort is stable, so a note stays behind its step.
    arrange(unlinked.sorted { $0.step < $1.step }, in: open, &lines)
    return lines
  }

  /// Keeps the order of the lines. Where the rows allow it, each stands below the links of earlier steps.
  private func arrange(_ unlinked: [BoxLine], in open: [Int], _ lines: inout [BoxLine?]) {
    var free = open[...]
    for (position, line) in unlinked.enumerated() {
      let earlier = exits.filter { $0.step ?? .max <= line.step }.map(\.row).max() ?? -1
      while free.count > unlinked.count - position, free[free.startIndex] < earlier { free.removeFirst() }
      let row = free.removeFirst()
      // Apart from its step, a key or a warning would seem to be about another one.
      if let step = lines.firstIndex(where: { $0?.step == line.step }), step != row - 1 { continue }
      lines[row] = line
    }
  }

  /// The row at which the links of this line's step start, and no others.
  private func exit(of line: BoxLine) -> Int? {
    exits.first { exit in
      exit.step == line.step && (0..<innerRows).contains(exit.row)
        && exits.allSatisfy { $0.row != exit.row || $0.step == exit.step }
    }?.row
  }

  private func isEssential(_ line: BoxLine) -> Bool {
    line.effect != nil || line.role != .step || box.steps[line.step].row != nil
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

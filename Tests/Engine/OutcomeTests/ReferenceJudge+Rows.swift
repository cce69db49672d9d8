import MachineContract
import Primitives
import ProgressGraph

/// `ends`, `implies` and `range`, from Tests/Engine/LabEngineTests/README.md#rows-with-states and
/// Tests/Engine/LabEngineTests/README.md#declared-rows.
///
/// The states are computed from the writes of the design, and not taken from the run.
extension ReferenceJudge {
  /// The triggers that have one value of the first row's field.
  private var values: [[UInt64]] { values(of: graph.rows[0].field) }

  private func values(of field: NameID) -> [[UInt64]] {
    let triggers = table.entries.filter { !graph[$0.handler].isFiredByTimer && !graph[$0.handler].isRepair }.map(\.root)
    return sharedFields.contains(field) ? [triggers] : triggers.map { [$0] }
  }

  /// The row's state after each commit, starting with the initial one. A write after an expiry begins another life.
  private func lives(of row: Int, _ roots: [UInt64]) -> [[RowState]] {
    let declared = graph.rows[row]
    let expiries = table.expiries.filter { $0.update.row == row && roots.contains($0.update.root) }.map(\.position)
    var earlier: [[RowState]] = []
    var states = [declared.initial]
    var hasExpired = false
    for (position, write) in table.writes.enumerated() {
      if expiries.contains(position) { hasExpired = true }
      guard graph[write.step].row?.declared == row, roots.contains(write.unit.root) else { continue }
      if hasExpired {
        earlier.append(states)
        states = [declared.initial]
        hasExpired = false
      }
      switch graph[write.step].row?.change {
      case .set(let state): states.append(state)
      // No event says when a row in memory is reset. `ReferenceJob` checks those values.
      case .add where declared.isInMemory: states.append(RowState(raw: write.state))
      case .add(let amount): states.append(RowState(raw: states[states.count - 1].raw + amount))
      case .keep, nil: break
      }
    }
    return earlier + [states]
  }

  private func isBroken(_ entry: Expectations.Implication, _ roots: [UInt64]) -> Bool {
    guard holdsInSomeLife(entry.condition, roots) else { return false }
    return entry.isNegated ? holdsInSomeLife(entry.consequence, roots) : !holds(entry.consequence, roots)
  }

  private func holdsInSomeLife(_ term: Expectations.Term, _ roots: [UInt64]) -> Bool {
    guard case .row(let row, let listed) = term else { return holds(term, roots) }
    return lives(of: row, roots).compactMap(\.last).contains(where: listed.contains)
  }

  private func holds(_ term: Expectations.Term, _ roots: [UInt64]) -> Bool {
    switch term {
    case .row(let row, let listed): lives(of: row, roots).last?.last.map(listed.contains) == true
    case .effect(let name): roots.contains { happened(name, $0) }
    case .signal(let name): table.moments.all.joined().contains { $0.name == name && roots.contains($0.unit.root) }
    }
  }

  func violationsOfRows() -> [String: [Violation]] {
    var all: [String: [Violation]] = [:]
    for (position, row) in graph.rows.enumerated() {
      guard let range = row.range else { continue }
      all["range \(graph[row.name])"] = values(of: row.field).filter {
        !lives(of: position, $0).joined().allSatisfy { range.contains($0.raw) }
      }
      .map { _ in Violation(reason: "out of range") }
    }
    for ending in graph.expectations.ends {
      all["ends \(graph[graph.rows[ending.row].name])"] = values.filter {
        !holds(.row(ending.row, ending.states + [.missing]), $0)
      }.map { Violation(reason: "stuck", excuse: excuse(ofUnfinished: $0)) }
    }
    for entry in graph.expectations.implies {
      all["implies \(graph.text(of: entry))"] = values.filter {
        isBroken(entry, $0)
      }.map { Violation(reason: "broken", excuse: entry.isNegated ? nil : excuse(ofUnfinished: $0)) }
    }
    for name in graph.expectations.once {
      all["once \(graph[name]) by \(graph[graph.rows[0].field])"] = values.flatMap { roots in
        let count = table.effects.count { $0.name == name && roots.contains($0.unit.root) }
        return count == 0 ? missing(name, of: roots) : count == 1 ? [] : [Violation(reason: "\(count) times")]
      }
    }
    if !graph.expectations.impliesEventually {
      for name in graph.expectations.eventually { all["eventually \(graph[name])"] = missing(name, isOnce: false) }
    }
    return all
  }

  /// The gaps of all requests with one value, judged together (Tests/Engine/OutcomeTests/README.md#a-missing-effect). A
  /// sweep owes nothing.
  private func missing(_ name: NameID, of roots: [UInt64]) -> [Violation] {
    let steps = graph.stepIDs.filter { graph[$0].verb.ownEffect == name && !isSweep(graph[$0].handler) }
    return roots.flatMap { root in
      let all = steps.flatMap { gaps(before: $0, root, among: roots) }
      return (all.first { $0.state == .parked }.map { [$0] } ?? all).map { gap in
        Violation(
          reason: "\(gap.state) in \(node(gap.holder).name)", excuse: excuse(gap, isOnce: true) ?? timer(root))
      }
    }
  }

  private func isSweep(_ handler: HandlerID) -> Bool { graph[handler].isFiredByTimer || graph[handler].isRepair }

  private func gaps(before step: StepID, _ root: UInt64, among roots: [UInt64]) -> [Gap] {
    let key = Key(root: root, handler: graph[step].handler)
    // A sweep can send the work again after an attempt has finished it.
    if table[key].records.values.contains(where: { $0 != .gone }) { return [unfinished(key)] }
    return gaps(before: step, root).filter { !isSweep($0.holder.handler) }.map { gap in
      gap.state == .skipped && metOwnClaim(before: step, in: key, among: roots) ? Gap(state: .lost, holder: key) : gap
    }
  }

  /// True if the row that last kept the work from the step was written by an attempt at the same work.
  private func metOwnClaim(before step: StepID, in key: Key, among roots: [UInt64]) -> Bool {
    table[key].writesBeforeGuards.contains { test, count in
      let writer = table.allWrites.prefix(count).last { write in
        graph[write.step].row?.declared == graph[test].row?.declared && roots.contains(write.unit.root)
          && write.unit.item == table.item
      }
      return test < step && writer.map { Key(root: $0.unit.root, handler: $0.unit.handler) } == key
    }
  }

  /// How many requests can be `done`: at least those that finished all their work, and none with an unfinished row.
  var doneRequests: ClosedRange<Int> {
    let possible = values.filter { roots in parts.allSatisfy { $0.hasEndedRows(roots) } }
    let certain = possible.filter { roots in parts.allSatisfy { $0.hasFinishedAll(roots) } }
    // A row that requests share is open work for one of them.
    let all = values.joined().count
    return certain.joined().count...(all - (values.count - possible.count))
  }

  /// The most requests that can be `parked`.
  var requestsWithDeadLetters: Int {
    roots.count { root in
      tables.contains { table in works(of: root).contains { table[$0].records.values.contains(.parked) } }
    }
  }

  private func hasEndedRows(_ roots: [UInt64]) -> Bool {
    graph.expectations.ends.allSatisfy { holds(.row($0.row, $0.states + [.missing]), roots) }
      && graph.expectations.implies.allSatisfy {
        $0.isNegated || !isBroken($0, roots)
      }
  }

  private func hasFinishedAll(_ roots: [UInt64]) -> Bool {
    let works = roots.flatMap(works).map { table[$0] }.filter { $0.hasArrived || !$0.records.isEmpty }
    let sends = graph.stepIDs.filter { graph[$0].verb.isUnconfirmed }
    let hasSentAll = roots.allSatisfy { root in
      sends.allSatisfy { step in table.effects.contains { $0.step == step && $0.unit.root == root } }
    }
    return hasSentAll && works.allSatisfy(\.isFinished) && roots.allSatisfy(isAccepted)
      && graph.expectations.once.allSatisfy { holds(.effect($0), roots) }
  }

  /// It does not ask whether an expired record leads to the missing state.
  private func excuse(ofUnfinished roots: [UInt64]) -> Excuse? {
    let keys = roots.flatMap(works)
    if keys.contains(where: hasExpired) { return .expired }
    guard roots.contains(where: isLong), !isRecovered else { return nil }
    if keys.contains(where: { table[$0].records.values.contains(.parked) }) { return .parked }
    return neverHeals ? .waiting : nil
  }
}

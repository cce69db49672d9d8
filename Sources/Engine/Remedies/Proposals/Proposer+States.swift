import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// Remedies for declared rows: guards on their transitions, and sweeps.
extension Proposer {
  /// Proposals to give a `from` to the transitions that lack one. A refused write skips the rest of its handler, or
  /// only itself.
  var transitions: [Proposal] {
    let blind = steps.filter { graph[$0].isTransition && graph[$0].row?.states == nil && !marksAsChanged($0) }
    let fallbacks: [YamlValue] = [.list([["stop": "too late"]]), .list([])]
    let spared = blind.compactMap(sparingSuccess)
    // A workflow that gives up at a later step leaves the same row wrong.
    let pauses = spared.isEmpty ? [] : nodes.filter { graph[$0].work == .durable }.map(pause(of:))
    return [spared, spared + pauses]
      + Sources.allCases.flatMap { sources in
        fallbacks.map { fallback in blind.compactMap { guarding($0, from: sources, else: fallback) } }
      }
  }

  /// Such a write comes with every change of its row, and a guard would refuse it. Only the state's name shows that.
  private func marksAsChanged(_ write: StepID) -> Bool {
    guard let row = graph[write].row?.declared.map({ graph.rows[$0] }), case .set(let state) = graph[write].row?.change
    else { return false }
    let marks = ["dirty", "stale", "changed", "modified", "outdated", "unsynced", "out_of_sync", "needs_sync"]
    return marks.contains(row.name(of: state))
  }

  /// A write in an error branch must not replace a state that another run has reached by going on.
  private func sparingSuccess(_ write: StepID) -> Change? {
    guard index[write].role == .fallback, let access = graph[write].row, let position = access.declared,
      case .set = access.change, access.otherwise == nil
    else { return nil }
    let row = graph.rows[position]
    let later = index.forwardSteps(of: graph[write].handler).filter {
      $0 > write && graph[$0].row?.declared == position
    }
    let outcomes = (later + [write]).compactMap { graph[$0].row?.change }
    let sources = row.values.filter { !outcomes.contains(.set($0)) && ($0 != .missing || row.initial == .missing) }
    guard outcomes.count > 1, !sources.isEmpty else { return nil }
    let part = graph.part(write)
    return Change(
      .transition, graph[row.name], [.set(part, "from", .list(sources.map(row.value))), .set(part, "else", [])])
  }

  /// The states that a guard accepts, the fewest first.
  private enum Sources: CaseIterable {
    /// Those that the handler has itself written or selected.
    case known
    case listedEarlier, notFinal
  }

  /// The handler's last transition of the same row on the way to this write.
  func transition(before write: StepID) -> StepID? {
    index.steps(of: graph[write].handler).last {
      graph[$0].isTransition && graph[$0].row?.declared == graph[write].row?.declared && index.precedes($0, write)
    }
  }

  private func knownStates(before write: StepID) -> [RowState]? {
    let (handler, row) = (graph[write].handler, graph[write].row?.declared)
    if case .set(let state) = transition(before: write).flatMap({ graph[$0].row?.change }) { return [state] }
    return graph.scan(of: handler).flatMap { graph[$0].row?.declared == row ? graph[$0].row?.states : nil }
  }

  private func guarding(_ write: StepID, from kind: Sources, else fallback: YamlValue) -> Change? {
    guard let access = graph[write].row, let position = access.declared else { return nil }
    let row = graph.rows[position]
    let final = graph.expectations.ends.first { $0.row == position }?.states ?? []
    let known = kind == .known ? knownStates(before: write).map { $0 + releasedStates(from: $0, at: write) } : nil
    let candidates =
      known
      ?? row.values.filter { state in
        let next = access.state(after: state)
        if let range = row.range { return range.contains(next.raw) }
        guard state != .missing else { return row.initial == .missing }
        return !final.contains(state) && (kind == .notFinal || state < next)
      }
    // A write with `from` is never stale. So a guard that accepts every state, or one that the handler's own read
    // refuses, would hide a lost update and not prevent it.
    let guards = coupling.wiring.guards
    let reads = guards.rewrites(in: graph[write].handler).filter { $0.write == write }.map(\.read)
    let own = knownStates(before: write) ?? []
    let sources = candidates.filter { state in
      own.contains(state) || !reads.contains { guards.skips(write, if: $0, finds: state) }
    }
    let refused = row.values.filter { !sources.contains($0) }
    let decides = reads.isEmpty ? !refused.isEmpty : refused.contains { $0 != .missing }
    // A write that changes nothing from any of them would only switch the step off.
    guard decides, sources.contains(where: { access.state(after: $0) != $0 }) else { return nil }
    let part = graph.part(write)
    let from = Change.Operation.set(part, "from", .list(sources.map(row.value)))
    let operations = access.otherwise == nil ? [from, .set(part, "else", fallback)] : [from]
    var change = Change(.transition, graph[row.name], operations)
    if sources == [.missing], reads.isEmpty, !graph.workflow.unique.contains(access.field) {
      change.assumption = .oneOperation(per: graph[access.field])
    } else if access.otherwise == nil {
      // The row then keeps what the first writer put there, which may be an attempt that broke off.
      let name = "`\(clipped(graph[row.name]))`"
      change.assumption = Assumption(
        "a write that \(name) refuses may be dropped", ask: "is the earlier value of \(name) the one to keep?")
    }
    return warningIfLate(change, guarding: write, by: "from")
  }

  /// The states to which a sweep releases a claim. A late write that records an effect has to succeed from them too,
  /// or the effect would run again.
  private func releasedStates(from claimed: [RowState], at write: StepID) -> [RowState] {
    let own = index.steps(of: graph[write].handler).filter { index.precedes($0, write) }
    guard own.contains(where: index.actsOutside), let row = graph[write].row?.declared else { return [] }
    return graph.steps.compactMap { step -> RowState? in
      guard step.row?.declared == row, case .set(let state) = step.row?.change, !claimed.contains(state),
        let scan = graph.scan(of: step.handler), graph[scan].row?.states?.contains(where: claimed.contains) == true
      else { return nil }
      // A sweep that gives the work up ends it, and a late write must not revive it.
      return claimed.allSatisfy { state < $0 } ? state : nil
    }.withoutRepeats
  }

  /// A guard cannot stop an effect that comes before it. If an expiry or a cancellation wins the row meanwhile, the
  /// customer has paid for nothing, and the row no longer shows it.
  ///
  /// - Parameter key: the key that `change` sets on the write.
  func warningIfLate(_ change: Change, guarding write: StepID, by key: String) -> Change {
    let effects = index.steps(of: graph[write].handler).filter { step in
      index.precedes(step, write) && !graph.nesting(of: write).contains(step) && index.actsOutside(step)
    }
    guard !effects.isEmpty, hasRival(write) || effects.contains(where: { paysAlone($0, for: write) }) else {
      return change
    }
    let note = "if this write is refused, take back \(labels(of: effects).filter { $0 != "`" })"
    let operations = change.operations + [.annotate(graph.part(write), key, heading: "in code", note)]
    var late = Change(change.kind, change.subject, operations).named(change.pattern).costing(.lastResort)
    late.assumption = Assumption(
      "\(labels(of: effects)) is taken back if the write is refused",
      ask: "can your code take back \(labels(of: effects)) if the write is refused?")
    return late
  }

  /// True for a payment that is not keyed by the field of the row. Two buyers of one seat then both pay.
  private func paysAlone(_ step: StepID, for write: StepID) -> Bool {
    guard let field = graph[write].row?.field, !graph.workflow.unique.contains(field) else { return false }
    let paying = [step] + index.work(of: [step]).filter(index.isOutsideEffect)
    return finality(of: step) == .payment && !paying.contains { graph[$0].verb.identity == field }
  }

  /// True if another request, a timer or the error branch of another attempt moves the row to another state, and not
  /// back to its first. Of a counter, another request can take the last unit.
  private func hasRival(_ write: StepID) -> Bool {
    if case .add = graph[write].row?.change { return true }
    guard let access = graph[write].row, let row = access.declared, case .set(let own) = access.change else {
      return false
    }
    let first = graph.rows[row].values.first { $0 != .missing }
    let request = handlers(inRequestsOf: write)
    let others = graph.steps.filter { !request.contains($0.handler) } + errorBranchesRacing(write).map { graph[$0] }
    return others.contains { other in
      guard other.row?.declared == row, case .set(let state) = other.row?.change else { return false }
      return state != own && state != first
    }
  }

  /// The error branches of the write's own handler, if two attempts can be in it at once and neither holds a claim.
  private func errorBranchesRacing(_ write: StepID) -> [StepID] {
    let (guards, own) = (coupling.wiring.guards, index.steps(of: graph[write].handler))
    let isClaimed = own.contains { $0 != write && guards.isClaim($0) && guards.isGated(write, by: $0) }
    guard index[write].role != .fallback, graph[graph.node(of: write)].work != .durable,
      !guards.isExclusive(at: write), !isClaimed
    else { return [] }
    return own.filter { index[$0].role == .fallback }
  }

  /// For each claim of a consumer, a node that releases old claims and sends their message again.
  var sweeps: [Proposal] {
    // A client's call is not turned into a message only so that a sweep can send it again.
    guard !draft.changes.contains(where: { $0.burden == .newInterface }) else { return [] }
    return steps.filter { coupling.wiring.guards.isClaim($0) && isEndedByOwnWork($0) }.compactMap { claim in
      let handler = graph[claim].handler
      guard let access = graph[claim].row, let position = access.declared, case .set(let claimed) = access.change,
        let earlier = access.states?.first, let channel = graph[handler].channels.first.map({ graph[$0] }),
        graph.expectations.ends.contains(where: { $0.row == position && !$0.states.contains(claimed) })
      else { return nil }
      let (row, name) = (graph.rows[position], graph[graph.rows[position].name])
      // No other node can scan a row with `in`.
      guard row.owner == nil, index.node(named: "\(name)-sweeper") == nil else { return nil }
      let age = sweepAge(of: [handler])
      let node = PatternParts.sweeper(
        of: name, from: row.value(of: claimed), to: row.value(of: earlier), after: age, channel: channel.name,
        channel.kind)
      // The holder of an old claim may only be slow.
      let keys = keys(toRepeat: siblings(of: claim).filter { $0 > claim })
      return [Change(.sweep, name, [.set(.path(["nodes"]), "\(name)-sweeper", node)])] + keys
    }
  }

  /// False for a state in which the row waits for other work, such as a callback. That can rightly take any time.
  private func isEndedByOwnWork(_ claim: StepID) -> Bool {
    index.work(of: index.steps(of: graph[claim].handler).filter { $0 > claim }).contains {
      graph[$0].isTransition && graph[$0].row?.declared == graph[claim].row?.declared
    }
  }
}

extension DeclaredRow {
  func value(of state: RowState) -> YamlValue {
    range == nil ? .string(name(of: state)) : .word(name(of: state))
  }
}

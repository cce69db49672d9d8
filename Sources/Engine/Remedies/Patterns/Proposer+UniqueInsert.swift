import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph

/// The patterns that let the write of a row make the decision that an earlier read has made.
extension Proposer {
  /// The insert is refused if the row exists, and the loser ends as if its read had found the row.
  var uniqueInserts: [Proposal] {
    rewrites.filter { isInsert($0.write, after: $0.read) }.flatMap { read, write -> [Proposal] in
      let unique = graph[write].row?.isGuarded == true ? [] : [condition(on: write)]
      let between = Array(siblings(of: write).filter { $0 > read && $0 < write }.drop { !index.actsOutside($0) })
      // A status such as `paid` reports the steps before it, and so must not overtake them.
      let canInsertFirst = between.isEmpty || !graph[write].isTransition && !between.contains(where: index.canRefuse)
      let outbox = canInsertFirst ? outbox(at: write, deferring: between) : nil
      return [markingLast(write), unique + keys(toRepeat: between), outbox.map { unique + $0 }].compactMap(\.self)
    }
  }

  /// A status update names the states in which the read before it lets it run.
  var guardsFromReads: [Proposal] {
    rewrites.compactMap { read, write in
      guard let access = graph[write].row, let row = access.declared.map({ graph.rows[$0] }), !access.isGuarded,
        case .set(let next) = access.change, let refusal = refusal(of: write, after: read)
      else { return nil }
      // After a claim, the row is no longer in a state that the read has accepted.
      if let claim = transition(before: write), claim > read { return nil }
      let possible = row.values.filter { $0 != .missing || row.initial == .missing }
      let sources = possible.filter { !coupling.wiring.guards.skips(write, if: read, finds: $0) }
      guard !sources.isEmpty, !sources.contains(next) else { return nil }
      let part = graph.part(write)
      let change = Change(
        .transition, graph[row.name], [.set(part, "from", .list(sources.map(row.value))), .set(part, "else", refusal)])
      return [warningIfLate(sources == [.missing] ? change.named(.uniqueInsert) : change, guarding: write, by: "from")]
    }
  }

  func isInsert(_ write: StepID, after read: StepID) -> Bool {
    coupling.wiring.guards.isSameRow(read, write) && coupling.wiring.guards.isGuarded(write, by: read)
  }

  /// The `else` by which a refused write ends as the read would have after the winner's write. Nil if the read would
  /// have done more than answer and end.
  func refusal(of write: StepID, after read: StepID) -> YamlValue? {
    guard let access = graph[read].row, !access.branches.isEmpty, let written = graph[write].row else { return nil }
    var branch = access.found
    if coupling.wiring.guards.isSameRow(read, write), case .set(let state) = written.change {
      branch = access.branches[access.branch(for: state)]
    }
    guard branch.allSatisfy({ graph[$0].when == nil && (graph[$0].verb.endsHandler || isReply($0)) }) else {
      return nil
    }
    let steps = branch.compactMap { draft.text[graph.path(of: $0)] }.map { YamlValue($0) }
    return steps.count == branch.count && graph.ends(branch) ? .list(steps) : nil
  }

  private var rewrites: [(read: StepID, write: StepID)] {
    let handlers = nodes.filter { graph[$0].kind != .stream }.flatMap { graph[$0].handlers }
    return graph.hasRows ? handlers.flatMap(coupling.wiring.guards.rewrites) : []
  }

  /// A consumer that marks a record as done before the work skips that work after a crash. If the mark and the work go
  /// by the same field, the work can have that key, and the mark can come last.
  private func markingLast(_ mark: StepID) -> Proposal? {
    let work = siblings(of: mark).filter { $0 > mark }
    let effects = index.work(of: work).filter { graph[$0].effect != nil }
    guard let access = graph[mark].row, !access.isGuarded, !graph[mark].isTransition, let last = work.last,
      !graph[graph[mark].handler].channels.isEmpty, work.contains(where: index.actsOutside),
      !work.contains(where: index.canRefuse), effects.allSatisfy({ countingField(at: $0) == access.field })
    else { return nil }
    let unique = condition(on: mark)
    let move = Change(.precondition, unique.subject, [.move(graph.part(mark), behind: graph.part(last))])
    return keys(toRepeat: work) + [unique, move]
  }
}

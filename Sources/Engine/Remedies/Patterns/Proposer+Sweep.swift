import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph

/// The sweep: a row records that work is owed, so a timer can send its message again, wherever that was lost.
extension Proposer {
  /// For each message that follows the write of a row which its consumer moves on.
  var resendingSweeps: [Proposal] {
    guard !graph.rows.isEmpty else { return [] }
    return graph.stepIDs.filter { graph[$0].verb.output != nil }.flatMap { message -> [Proposal] in
      let work = index.receivers(of: message).flatMap(index.steps)
      guard ([message] + work).map(graph.node(of:)).contains(where: nodes.contains) else { return [] }
      let writes = index.steps(of: graph[message].handler).filter { graph[$0].isTransition && $0 < message }
      return writes.reversed().compactMap { sweep(after: $0, resending: message, to: work) }
    }
  }

  /// How long work may take before a sweep takes it for lost.
  func sweepAge(of handlers: [HandlerID]) -> SimDuration {
    max((handlers.compactMap { coupling.slowest.work[$0.index] }.max() ?? .zero).withMargin, .seconds(600))
  }

  private func sweep(after write: StepID, resending message: StepID, to work: [StepID]) -> Proposal? {
    guard let position = graph[write].row?.declared, case .set(let owed) = graph[write].row?.change, owed != .missing,
      let channel = graph[message].verb.output.map({ graph[$0] })
    else { return nil }
    let (row, name) = (graph.rows[position], graph[graph.rows[position].name])
    let movesOn = index.work(of: work).contains {
      graph[$0].isTransition && graph[$0].row?.declared == position && graph[$0].row?.change != .set(owed)
    }
    let isFinal = graph.expectations.ends.contains { $0.row == position && $0.states.contains(owed) }
    // No other node can scan a row with `in`.
    guard movesOn, !isFinal, row.owner == nil, RowFlow(index).visits(of: position, in: owed).isEmpty else { return nil }
    let node = PatternParts.sweeper(
      of: name, in: row.value(of: owed), after: sweepAge(of: index.receivers(of: message)),
      doing: PatternParts.message(to: channel.name, channel.kind))
    let sweep = Change(.sweep, name, [.set(.path(["nodes"]), index.freeName(like: "\(name)-sweeper"), node)])
    // The first message may only be late.
    return [sweep.named(.sweep).costing(.newPart)] + keys(toRepeat: work)
  }
}

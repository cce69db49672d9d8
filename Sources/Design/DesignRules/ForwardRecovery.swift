import CouplingAnalysis
import Primitives
import ProgressGraph

/// Finds the handlers whose interrupted work is always completed later, so that it needs no transaction and no undo.
struct ForwardRecovery {
  /// Both hold vertices of `GraphIndex.flow`, for look-up only.
  private let atRisk: Set<Int>
  private let leadingToRisk: Set<Int>

  init(_ design: Design) {
    let graph = design.graph
    let index = design.index
    let unprotected = graph.handlerIDs.filter { !design.isRetriedUntilDone($0) }
    // A callee is retried only as long as its caller is, unless a journal holds the call.
    let calls = index.flow { graph[$0].isCall && !design.node(of: $0).resumesRuns }
    let risks = calls.reached(from: unprotected.map(\.index))
    atRisk = Set(risks)
    leadingToRisk = Set(index.flow().reversed.reached(from: risks))
  }

  /// True if the handler runs again after every crash or failure, or is parked for an owner who redrives it.
  func completes(_ handler: HandlerID) -> Bool { !atRisk.contains(handler.index) }

  /// True if that also holds for every handler that it starts, directly or not.
  func completesAll(from handler: HandlerID) -> Bool { !leadingToRisk.contains(handler.index) }
}

extension Design {
  /// Assumes that the handler's callers are retried until they are done.
  fileprivate func isRetriedUntilDone(_ handler: HandlerID) -> Bool {
    guard !node(of: handler).abandonsRuns else { return false }
    guard index.isTriggered(handler) || !graph[handler].channels.isEmpty,
      !index.steps(of: handler).contains(where: canLeaveWorkUndone)
    else { return false }
    return index.callers(of: handler).allSatisfy { !canLeaveWorkUndone($0) }
      && graph[handler].triggers.allSatisfy { trigger in
        switch trigger {
        case .channel(let channel): isRedriven(Consumption(of: channel, by: handler, in: graph))
        case .rpc: graph.startsEverywhere || graph.workflow.start != graph[handler].node
        case .every, .cron, .start, .boot, .scan: false
        }
      }
  }

  private func isRedriven(_ consumption: Consumption) -> Bool {
    if consumption.awaitsOutcome, consumption.reader.skipsFailures { return false }
    if consumption.node.work == .durable { return !consumption.node.acknowledgement.isEarly }
    guard consumption.returnsAfterCrash, !consumption.retriesFailuresForever, let limit = consumption.limit,
      let parked = consumption.reader.deadLetters, !index.discardsEverything(parked)
    else { return false }
    return limit.deliveries > 1 && limit.then == .park && (consumption.channel.redrive ?? graph[parked].redrive) != nil
  }

  /// True if the step can refuse the work, hide a failure, or send a second attempt down another path.
  private func canLeaveWorkUndone(_ step: StepID) -> Bool {
    if graph[step].verb.isBlock { return graph[step].verb.onError != .fail || graph[step].undo != nil }
    if !graph[step].verb.arms.isEmpty || [.join, .replace].contains(node(of: step).busy) { return true }
    if node(of: step).work == .durable, graph.canGiveUp(at: step) { return true }
    if graph[step].undo != nil { return true }
    if let row = graph[step].row?.declared, index.isCache(row) { return false }
    if let access = graph[step].row, access.isGuarded || !access.branches.allSatisfy(\.isEmpty) { return true }
    if graph[step].verb.isUnconfirmed { return true }
    let verb = graph[step].verb
    if case .call(let call) = verb { return !call.isAwaited || call.onError != .fail || !call.catches.isEmpty }
    return verb.isGroup ? !verb.isTransaction : [.exit, .wait, .reply].contains(verb.category)
  }
}

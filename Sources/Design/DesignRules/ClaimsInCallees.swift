import CouplingAnalysis
import Primitives
import ProgressGraph

/// Finds the steps that only one attempt reaches, because a callee has to win a claim first.
extension Design {
  /// The write in a callee that must have succeeded for the step to run, and that succeeds once for each row.
  func claimInCallee(before step: StepID) -> StepID? {
    guard !graph.rows.isEmpty, node(of: step).work == .none, graph.activity(around: step) == nil else { return nil }
    for owner in index.steps(of: graph[step].handler) where owner < step {
      // A callee that recognises the request, or a cache, gives a second attempt the answer of the first.
      guard case .call(let call) = graph[owner].verb, call.isAwaited, !call.isReliable, call.cache == nil,
        graph[call.target].work == .none, !graph[call.target].acceptsKeys, graph[call.target].busy != .join,
        let claim = firstClaim(of: call.handler), isSkipped(step, ifRefusedAt: claim, in: owner)
      else { continue }
      return claim
    }
    return nil
  }

  /// A claim that each request makes before it can be answered, of a row that nothing opens again.
  private func firstClaim(of handler: HandlerID) -> StepID? {
    let steps = index.steps(of: handler).prefix { !graph[$0].isReply && !graph[$0].verb.isStop }
    return steps.first { claim in
      guard guards.isClaim(claim), let access = graph[claim].row, let row = access.declared,
        case .set(let claimed) = access.change, graph[claim].verb.identity == nil, index[claim].event == nil,
        graph.rowStorage(at: claim) == .database, graph.rows[row].expires == nil, graph.itemField(access.field) == nil
      else { return false }
      // An inbox skips the claim of a duplicate, and a reply in a transaction could precede its rollback.
      guard graph.nesting(of: claim).dropFirst().allSatisfy({ graph[$0].isPlainBlock }) else { return false }
      return !guards.states(of: row, from: [claimed]).contains { access.states?.contains($0) == true }
    }
  }

  private func isSkipped(_ step: StepID, ifRefusedAt claim: StepID, in call: StepID) -> Bool {
    let blocks = graph.inlineBlocks(of: call)
    let around = graph.blocks(around: step).first { $0.owner == call }
    if let around {
      guard around.kind == .alternative else { return false }
    } else {
      guard index.precedes(call, step), graph[call].verb.onError != .ignore,
        blocks.allSatisfy({ $0.kind != .fallback || graph.ends($0.steps) })
      else { return false }
    }
    guard let refusal = graph[claim].row?.otherwise else { return true }
    guard let reply = refusal.first, case .reply(let answer) = graph[reply].verb, graph[reply].when == nil else {
      return graph.alwaysFails(refusal) && !graph.steps(in: claim).contains { graph[$0].isReply }
    }
    if let around { return around.name != graph[answer] }
    return graph[call].verb.arms.contains { $0.name == answer && graph.ends($0.steps) }
  }
}

import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Results
import Text

/// The catalogue of patterns. Each is proposed whole, and pruning removes the parts that a design does not need.
extension Proposer {
  func instances(of pattern: RemedyPattern) -> [Proposal] {
    let all: [Proposal] =
      switch pattern {
      case .idempotencyKey: (run.map(keys(after:)) ?? keys) + [keys(toRepeat: steps)]
      case .outbox: outboxes + outboxesWithConsumer
      case .inbox: inboxes
      case .uniqueInsert: uniqueInserts
      case .conditionalWrite: guardsFromReads + conditionalWrites
      case .storeThenReply: storedRequests
      case .irreversibleStepLast: irreversibleStepsLast
      case .namedRun: namedRuns
      case .claimAndSweep: sweeps
      case .sweep: resendingSweeps
      case .deadLetters: readers.map(deadLetters(for:))
      case .saga: undos
      }
    return all.feasible(in: graph)
  }

  /// The keys that let these steps run again: on their effects, on those of their callees, and for each provider.
  func keys(toRepeat steps: [StepID]) -> Proposal {
    index.work(of: steps).flatMap { id -> Proposal in
      guard graph[graph.node(of: id)].kind != .external else { return [] }
      let hasKey = graph[id].verb.identity.map { !graph.isFresh($0) } ?? false
      if case .call(let call) = graph[id].verb, graph[call.target].kind == .external, index.changesSomething(id) {
        let field = index.work(of: [id]).compactMap(countingField).first.map { graph[$0] } ?? identity
        let provider = graph[call.target].acceptsKeys ? [] : [acceptingKeys(call.target)]
        return provider + (hasKey ? [] : [key(field, on: id)])
      }
      // A repeat of a write with a key succeeds without testing its condition.
      return hasKey || graph[id].effect == nil || graph[id].row?.isGuarded == true ? [] : [key(identity, on: id)]
    }
  }

  /// A transaction without messages, whose commit also records the id of its trigger.
  private var inboxes: [Proposal] {
    let disabled = steps.filter { if case .transaction(_, dedup: false) = graph[$0].verb { true } else { false } }
    let enabled = disabled.map {
      Change(.transaction, graph[graph.node(of: $0)].name, [.remove(graph.part($0), "dedup")])
    }
    return (enabled + transactions.joined().filter { $0.pattern == nil }).map { [$0.named(.inbox)] }
  }

  /// Every start of a workflow carries the request's id, and the engine remembers that id after the run.
  private var namedRuns: [Proposal] {
    let repeated = run?.nodes(repeating: .journaled) ?? nodes
    return repeated.filter { graph[$0].work == .durable }.flatMap { id -> [Proposal] in
      let node = graph[id]
      let starts = node.handlers.flatMap(index.callers).filter { graph[$0].verb.key.map(graph.isFresh) ?? true }
      let names = starts.map { Change(.key, node.name, key(identity, on: $0).operations).named(.namedRun) }
      guard node.startMemory == .none || node.startMemory == .running else { return [names] }
      // Without the key, the engine's own window applies. Some engines allow no other.
      let windows: [Change.Operation] = [
        .remove(.node(node.name), "dedup_window"), .set(.node(node.name), "dedup_window", "forever"),
      ]
      return windows.map { window in
        var memory = Change(.dedupWindow, node.name, [window]).named(.namedRun)
        memory.assumption = Assumption(
          "the engine of `\(clipped(node.name))` refuses the id of a run that has ended",
          ask: "does the engine of `\(clipped(node.name))` refuse the id of a run that has ended?")
        return names + [memory]
      }
    }
  }
}

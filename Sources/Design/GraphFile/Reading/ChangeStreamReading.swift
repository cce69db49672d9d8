import Documents
import Primitives
import ProgressGraph

/// Applies the default of a table's change stream that depends on its senders.
extension GraphAssembly {
  /// Withdraws `dedup: forever` where it would merge the records of two commits, and so hide a duplicate.
  mutating func readChangeStreams() {
    for step in graph.stepIDs {
      guard let channel = graph[step].verb.output, graph[channel].dedup == .forever else { continue }
      let keys = settings(of: channel)
      if keys.traits.recordsChanges, keys.written["dedup"] == nil, canCommitTwiceUnderOneID(step) {
        graph.channels[channel.index].dedup = SendMemory.none
      }
    }
  }

  private func canCommitTwiceUnderOneID(_ publish: StepID) -> Bool {
    let node = graph[graph[graph[publish].handler].node]
    // Without `work`, each attempt gives its record a new id.
    if node.work == .none { return false }
    // Such a node forgets what it has committed.
    if node.kind == .stream || node.dedupWindow?.finite != nil { return true }
    if node.work == .transactional { return false }
    let commit = graph.transaction(around: publish)
    if let commit, case .transaction(_, true) = graph[commit].verb { return false }
    // With no inbox row, each write has to recognise the repeat itself.
    func needsKey(_ step: StepID) -> Bool { node.work == .durable || graph.isInTransaction(step) }
    let repeats = graph.stepIDs.compactMap { step -> Bool? in
      guard graph[step].handler == graph[publish].handler, case .write = graph[step].verb,
        commit == nil || graph.transaction(around: step) == commit
      else { return nil }
      return graph[step].verb.identity.map { graph.isFresh($0) } ?? needsKey(step)
    }
    return repeats.isEmpty ? needsKey(publish) : repeats.contains(true)
  }
}

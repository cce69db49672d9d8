import MachineContract
import Primitives
import ProgressGraph

/// For how long a node knows what it has done (`dedup_window`).
///
/// Every key has a durable timer, because rows of a database run out while their node is down as well. A run settles
/// without them: a forgotten key matters only to whoever asks again.
extension NodeMachine {
  /// Keeps the key of an effect together with it.
  ///
  /// - Returns: true where the receiver had the effect once and has forgotten its key since.
  func remember(_ key: DedupKey, into out: inout LabOutbox) -> Bool {
    let isForgotten = database.hasForgotten(key)
    commit(.applied(key), into: &out)
    return isForgotten
  }

  func commit(_ write: NodeWrite, into out: inout LabOutbox) {
    let newKeys = node.dedupWindow == nil ? [] : write.dedupKeys.filter { !database.remembers($0) }
    database.absorb(write)
    out.commit(write)
    guard let window = node.dedupWindow else { return }
    for key in newKeys {
      // That of a row that went with its disk would come too early.
      out.disarm(.memory(key))
      out.armDurably(.memory(key), after: .exactly(window), purpose: .expiry)
    }
  }

  /// What a keyed write or effect is recognised by, once it has happened.
  func rememberedKey(of step: StepID, for lineage: Lineage) -> DedupKey? {
    guard let name = graph[step].verb.ownEffect, let key = graph[step].verb.key, !isFresh(key) else { return nil }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name)
    fingerprinter.feed(deployment.value(of: key, for: lineage).packed)
    if case .effect = graph[step].verb { return DedupKey(fingerprinter.value, isOutside: true) }
    return DedupKey(fingerprinter.value)
  }

  /// True once a step that `cancels` this one has happened for the same key. Its remembered key is the tombstone, so
  /// that is committed with it, shared by all instances, and forgotten like any other.
  func isCancelled(_ step: StepID, for lineage: Lineage) -> Bool {
    graph.steps[step.index].cancelledBy.contains {
      rememberedKey(of: $0, for: lineage).map(database.remembers) ?? false
    }
  }

  func forget(_ key: DedupKey, into out: inout LabOutbox) {
    out.disarm(.memory(key))
    commit(.expired(key), into: &out)
  }
}

extension NodeStore {
  func remembers(_ key: DedupKey) -> Bool {
    (key.isOutside ? appliedOutside : applied).contains(key.value) || rows.keys.contains(key.value)
  }
  func hasForgotten(_ key: DedupKey) -> Bool { (key.isOutside ? appliedOutside : applied).hasForgotten(key.value) }
}

extension NodeWrite {
  /// The keys that it adds.
  fileprivate var dedupKeys: [DedupKey] {
    switch self {
    case .applied(let key): [key]
    case .transaction(let keys, _, _), .checkpoint(let keys, _, _, _): keys.map { DedupKey($0) }
    case .expired, .versioned, .prepared, .resolved, .relayed, .poisons, .reached, .decided, .forgotten, .tickDue,
      .tickDone, .fixed, .locks, .changedSteps, .lostResults, .rows:
      []
    }
  }
}

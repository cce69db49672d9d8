import MachineContract
import Primitives
import ProgressGraph

/// What really happened in a run, counted from the effects that were applied. Expectations are evaluated on this alone.
struct Outcome {
  /// The effects of one root trigger, by name. Those that all triggers share are in every row.
  struct Row {
    let root: UInt64
    /// What its entry point leads to.
    var owed = IdentifierSet<NameID>()
    var applied = IdentifierSet<NameID>()
    /// Applied, and not undone.
    var remaining = IdentifierSet<NameID>()
  }

  let evidence: Evidence
  /// Effects that were applied more than once. The other facts are empty until the run has settled.
  let repeats: [Anomaly]
  private(set) var rows: [Row] = []
  /// Work of which only some effects remain.
  private(set) var halfDone: [Anomaly] = []
  /// Listed groups of which only some members remain.
  private(set) var splits: [Anomaly] = []
  /// Effects that exclude each other, and both remain.
  private(set) var conflicts: [Anomaly] = []
  private(set) var failures: [CleanFailure] = []

  init(_ evidence: Evidence, isSettled: Bool) {
    self.evidence = evidence
    repeats = duplicateEffects(evidence)
    guard isSettled else { return }
    rows = evidence.ledger.roots.map(evidence.row)
    halfDone = partialWork(evidence) + abandonedRuns(evidence)
    splits = splitGroups(evidence)
    conflicts = divergentBranches(evidence)
    failures = cleanFailures(evidence)
  }
}

extension Evidence {
  func entryPoint(of root: RootRecord) -> HandlerID? {
    if case .handler(let handler) = graph.entryPoint(ofRoot: root.root)?.source { return handler }
    return root.work.map { ledger.works[$0].unit.handler } ?? root.timer?.handler
      ?? root.node.flatMap(graph.startHandler)
  }

  fileprivate func row(of root: RootRecord) -> Outcome.Row {
    var row = Outcome.Row(root: root.root)
    if let entry = entryPoint(of: root) { row.owed = catalogue.owed[entry.index] }
    if case .channel(let channel, let event) = graph.entryPoint(ofRoot: root.root)?.source {
      for handler in catalogue.index.recipients(of: channel) {
        row.owed.formUnion(catalogue.flow.effects(of: handler, event: event))
      }
    }
    for (declared, owed) in catalogue.flow.ofScans.enumerated()
    where histories(of: declared, under: root.root).contains(where: { $0.root == root.root }) {
      row.owed.formUnion(owed)
    }
    func count(_ name: NameID, _ effect: Int) {
      row.applied.insert(name)
      if !isUndone[effect] { row.remaining.insert(name) }
    }
    for effect in root.effects {
      count(ledger.effects[effect].identity.name, effect)
      for name in catalogue.names[ledger.effects[effect].step.index] { count(name, effect) }
    }
    for name in catalogue.requiredCommonEffects {
      let all = effects(named: name)
      if let effect = all.first(where: { !isUndone[$0] }) ?? all.first { count(name, effect) }
    }
    return row
  }
}

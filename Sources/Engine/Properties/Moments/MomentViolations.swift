import MachineContract
import Primitives
import ProgressGraph

/// STATE: an implication with `always` did not hold at some moment. Nothing later can take that back.
func brokenMoments(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.terms.all.compactMap { values in
    guard let (change, items) = values.breach else { return nil }
    let item = JudgedItem(field: evidence.graph.innermostField(in: items)?.name, path: items)
    return evidence.violation(of: values.implication, by: change, for: item, historyUntil: change.at)
  }
}

/// STATE: an effect under `never` was applied, whether or not it was undone.
func forbiddenEffects(_ evidence: Evidence) -> [Anomaly] {
  let ledger = evidence.ledger
  return evidence.graph.expectations.forbidden.flatMap { name in
    ledger.roots.compactMap { evidence.effects(named: name, under: $0.root).first }.map { position in
      let effect = ledger.effects[position]
      var anomaly = Anomaly(.state, about: .effect(name), in: ledger.works[effect.works[0]].unit, step: effect.firstAt)
      anomaly.site = effect.step
      return anomaly.because(.forbiddenEffect)
    }
  }
}

extension Evidence {
  /// - Parameter position: in `Expectations.implies`.
  func violation(of position: Int, by change: TermChange, for item: JudgedItem, historyUntil end: EventStep) -> Anomaly
  {
    let implication = graph.expectations.implies[position]
    let unit = change.work.map { ledger.works[$0].unit }
    let root = unit?.root ?? change.root
    var anomaly = Anomaly(
      code: .state, subject: .implication(position), key: key(of: item, under: root), count: 1, step: change.at,
      unit: unit, handler: unit?.handler ?? ledger.root(root).flatMap(entryPoint), root: root)
    if let row = implication.terms.compactMap(\.row).first, let history = history(of: row, under: root, item: item.path)
    {
      anomaly.history = history.moments(until: end, of: graph.rows[row], in: ledger)
    }
    anomaly.expectation = .implies(position)
    guard !implication.isNegated else { return anomaly.because(.contradiction) }
    if case .effect(let name) = implication.condition, let step = change.step {
      anomaly.isPremature = graph[step].effect == name
    }
    return anomaly.because(implication.isAlways ? .preconditionMissing : .consequenceMissing)
  }

  /// When a wait of these triggers last took the signal, other than for a sibling of the item.
  func taking(of signal: NameID, among roots: [UInt64], item: JudgedItem) -> TermChange? {
    guard let side = catalogue.terms.sides.first(where: { $0.term == .signal(signal) }) else { return nil }
    let facts = roots.flatMap { root in ledger.terms.facts(of: side, under: root).filter { $0.value.root == root } }
    return facts.last { !graph.areSiblings($0.value.items.positions, item.path) }?.change
  }
}

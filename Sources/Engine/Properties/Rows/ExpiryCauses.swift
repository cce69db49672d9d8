import MachineContract
import Primitives
import ProgressGraph

/// Finds the expired row that led to an anomaly (Tests/Engine/OutcomeTests/README.md#a-row-that-forgets). It changes no
/// verdict.
///
/// It reads the ledger, so a report needs no trace to name the row. Rows are positions in `Graph.rows`.
struct ExpiryCauses {
  let evidence: Evidence

  private var graph: Graph { _read { yield evidence.graph } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  func added(to anomaly: Anomaly) -> Anomaly {
    guard catalogue.rows.canForget, anomaly.expiredRow == nil else { return anomaly }
    var explained = anomaly
    explained.expiredRow = row(behind: anomaly)
    return explained
  }

  func row(behind gap: Gap, under root: UInt64) -> Int? {
    gap.forgottenRow.flatMap { expiredShadow(of: $0, for: Lineage(root: root, items: gap.items)) == nil ? nil : $0 }
  }

  private func row(behind anomaly: Anomaly) -> Int? {
    if anomaly.reason == .rowExpired { return anomaly.forgottenRow }
    if anomaly.code == .dup, let marker = marker(behind: anomaly) { return marker }
    guard evidence.ledger.shadows.hasMisled else { return nil }
    let (lacking, unwanted) = terms(of: anomaly)
    guard !lacking.isEmpty || !unwanted.isEmpty else { return nil }
    for case .row(let row, let states) in lacking {
      guard let shadow = expiredShadow(of: row, for: anomaly.lineage) else { continue }
      if shadow.hasMisled, states.contains(shadow.state) { return row }
    }
    let sharesRows = graph.rows.contains { catalogue.shared.contains($0.field) }
    for work in evidence.ledger.works.indices where sharesRows || evidence.ledger.works[work].unit.root == anomaly.root
    {
      if let row = row(diverting: work, from: lacking, to: unwanted) { return row }
    }
    return nil
  }

  /// The row that guards a repeated step, if it was written again after it had expired.
  private func marker(behind duplicate: Anomaly) -> Int? {
    let rewritten = graph.rows.indices.filter { row in
      evidence.histories(of: row, under: duplicate.root, item: duplicate.lineage.items)
        .contains { !$0.earlierLives.isEmpty }
    }
    guard !rewritten.isEmpty, let site = duplicate.site else { return nil }
    let marker = catalogue.expiringGuards.value(for: site) {
      Protections(catalogue.index).guards.expiringRow(guarding: site)
    }
    return rewritten.first { $0 == marker }
  }

  /// What should have come true and did not, and what did and should not.
  private func terms(of anomaly: Anomaly) -> (lacking: [Expectations.Term], unwanted: [Expectations.Term]) {
    let expected = graph.expectations
    switch anomaly.subject {
    case .implication(let position):
      let implication = expected.implies[position]
      return implication.isNegated ? ([], implication.terms) : ([implication.consequence], [implication.condition])
    case .row(let row, let state):
      let endings = expected.ends.filter { $0.row == row && anomaly.code == .stuck }
      return (endings.map { .row(row, $0.states) }, [.row(row, [state])])
    case .group(let position):
      return (expected.allOrNone[position].filter { !anomaly.standing.contains($0) }.map { .effect($0) }, [])
    case .exclusion: return ([], anomaly.standing.map { .effect($0) })
    case .effect(let name): return ([], anomaly.reason == .forbiddenEffect ? [.effect(name)] : [])
    case .node, .channel: return ([], [])
    }
  }

  /// The expired row at which the work left the way to a lacking term, or took the way to an unwanted one.
  private func row(diverting position: Int, from lacking: [Expectations.Term], to unwanted: [Expectations.Term]) -> Int?
  {
    let work = evidence.ledger.works[position]
    guard let path = evidence.gaps.shadowPaths(of: position, item: nil).first,
      let fork = path.fork, expiredShadow(of: fork.row, for: work.unit.lineage) != nil
    else { return nil }
    func hasDone(_ step: StepID) -> Bool { work.begun.contains(step) && !work.rare.outdated.contains(step) }
    let later = catalogue.index.steps(of: work.unit.handler).filter { $0 >= fork.step }
    let skipped = later.filter { !hasDone($0) && path.row(withholding: $0) != nil }
    let added = later.filter { hasDone($0) && path.row(withholding: $0) == nil }
    return leads(from: skipped, to: lacking) || leads(from: added, to: unwanted) ? fork.row : nil
  }

  /// True if one of the steps, or the work that it starts, can make one of the terms true.
  private func leads(from steps: [StepID], to terms: [Expectations.Term]) -> Bool {
    let index = catalogue.index
    var open = steps
    var seen = IdentifierSet(steps)
    while let step = open.popLast() {
      if terms.contains(where: { index.establishes($0, step, names: catalogue.names[step.index]) }) { return true }
      for next in index.receivers(of: step).flatMap(index.forwardSteps)
      where !seen.contains(next) && index.runs(next, for: graph[step].verb.event) {
        seen.insert(next)
        open.append(next)
      }
    }
    return false
  }

  private func expiredShadow(of row: Int, for lineage: Lineage) -> ShadowRows.Shadow? {
    evidence.ledger.shadows.shadow(of: row, for: lineage, catalogue).flatMap { $0.hasExpired ? $0 : nil }
  }
}

import MachineContract
import Primitives
import ProgressGraph

/// `always`, and `never` for an effect (Tests/Engine/OutcomeTests/README.md#at-every-moment), in designs without
/// declared rows.
extension ReferenceJudge {
  private typealias Fact = Moments.Fact

  func violationsOfMoments() -> [String: [Violation]] {
    var all: [String: [Violation]] = [:]
    for name in graph.expectations.forbidden {
      all["never \(graph[name])"] = table.allEffects.filter { $0.name == name }.map {
        Violation(reason: "applied", excuse: tolerance([.state], name, $0.unit.handler))
      }
    }
    for entry in graph.expectations.implies where entry.isAlways {
      all["implies \(graph.text(of: entry))"] = roots.compactMap { firstViolation(of: entry, $0) }
    }
    return all
  }

  private func firstViolation(of entry: Expectations.Implication, _ root: UInt64) -> Violation? {
    var holding: [Fact] = []
    for moment in table.moments.all where moment[0].unit.root == root {
      for fact in moment {
        holding.removeAll { compensation(of: $0.name) == fact.name && $0.goesTogether(with: fact) }
        holding.append(fact)
      }
      let conditions = holding.filter { $0.name == graph.name(in: entry.condition) }
      let consequences = holding.filter { $0.name == graph.name(in: entry.consequence) }
      let isKept = conditions.allSatisfy { condition in
        let partners = consequences.filter(condition.goesTogether)
        return entry.isNegated ? partners.isEmpty : isBacked(condition, by: partners)
      }
      if !isKept { return Violation(reason: "broken by \(moment.map { graph[$0.name] })") }
    }
    return nil
  }

  /// The designs with `always` have one `by` at most.
  private func isBacked(_ condition: Fact, by partners: [Fact]) -> Bool {
    guard let partner = partners.first else { return false }
    let isSignal = graph[partner.step].verb.ownEffect == nil
    if isSignal, loop(above: condition.step) != nil { return !partner.unit.item.isEmpty }
    let needsAllItems = condition.unit.item.isEmpty && !partner.unit.item.isEmpty && loop(above: partner.step) == nil
    return !needsAllItems || Set(partners.map(\.unit.item)).count == tables.count
  }
}

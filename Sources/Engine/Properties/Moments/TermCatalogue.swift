import Primitives
import ProgressGraph

/// The implications whose terms `TermLedger` follows during a run: those with `always`, or with a signal.
struct TermCatalogue: Sendable {
  /// One side of an implication.
  struct Side: Sendable {
    /// A position in `Expectations.implies`.
    let implication: Int
    let isCondition: Bool
    let term: Expectations.Term
    /// The field that tells its values apart, if it has one.
    let field: NameID?
    /// True if all triggers of the load are compared together.
    let isShared: Bool
  }

  private(set) var sides: [Side] = []

  init(_ index: GraphIndex, values: ValueCatalogue, shared: [NameID]) {
    let graph = index.graph
    for (position, implication) in graph.expectations.implies.enumerated()
    where implication.isAlways || implication.terms.contains(where: \.isSignal) {
      // A signal of one trigger covers another only if they owe one effect between them.
      let common =
        implication.consequence.isSignal && implication.scope == nil
        ? values.field(of: implication.condition, in: graph) : values.implicationFields[position]
      let isShared = common.map(shared.contains) == true
      sides += zip(implication.terms, [true, false]).map { term, isCondition in
        let field = values.field(of: term, in: graph)
        return Side(implication: position, isCondition: isCondition, term: term, field: field, isShared: isShared)
      }
    }
  }
}

extension EffectCatalogue {
  /// The effects that take this one back.
  ///
  /// - Parameter steps: its own step, and the calls above its work.
  func compensations(of name: NameID, at steps: [StepID]) -> IdentifierSet<NameID> {
    let declared = graph.expectations.compensatedBy.filter { isNamed($0.effect, effect: name, step: steps[0]) }
    guard declared.isEmpty else { return IdentifierSet(declared.map(\.undoneBy)) }
    return IdentifierSet(
      steps.compactMap { undos[$0.index] }.flatMap { undo in
        let below = flow.ofUndo[undo] ?? []
        return below.isEmpty ? names[undo.index] : below
      })
  }
}

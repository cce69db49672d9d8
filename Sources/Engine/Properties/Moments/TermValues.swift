import MachineContract
import Primitives
import ProgressGraph

/// The values for which the terms of one implication hold now, among the triggers that are compared together.
struct TermValues: Sendable {
  struct Fact: Sendable {
    /// Its items include how often their turns were decided.
    let value: Lineage
    var holds = true
    /// The effects that end it.
    var compensations = IdentifierSet<NameID>()
    /// True if those of another trigger can.
    var isOfSharedValue = false
    /// True for the last state of a row that has expired, which no later write replaces.
    var isOfEarlierLife = false
    /// True for a condition that `always` no longer tests, because only an expiry has ended its consequence.
    var isSettled = false
    let change: TermChange
  }

  /// A position in `Expectations.implies`.
  let implication: Int
  var conditions: [Fact] = []
  var consequences: [Fact] = []
  /// The items of the `each` steps that have begun, and have the field of a term.
  var items: [ItemPath] = []
  /// The first moment at which `always` did not hold.
  var breach: (change: TermChange, items: ItemPath)?

  subscript(isCondition isCondition: Bool) -> [Fact] {
    get { isCondition ? conditions : consequences }
    set { if isCondition { conditions = newValue } else { consequences = newValue } }
  }

  /// The items for which the implication does not hold; nil if it holds for all.
  func counterexample(in graph: Graph) -> ItemPath? {
    let rule = graph.expectations.implies[implication]
    var candidates = conditions.filter { $0.holds && !$0.isSettled }.map(\.value.items)
    if graph.holdsInitially(rule.condition) { candidates += consequences.map(\.value.items) + items }
    return candidates.lazy.flatMap(innerItems).first { value in
      guard holds(rule.condition, by: conditions, for: value, in: graph) else { return false }
      guard !rule.isNegated else { return holds(rule.consequence, by: consequences, for: value, in: graph) }
      // Nobody can have approved a turn before it was decided.
      let turns = rule.consequence.isSignal ? graph.itemFields(in: value).filter(graph.isTurn) : []
      let inTurn = consequences.filter { fact in turns.allSatisfy { fact.value.items[$0.level] == value[$0.level] } }
      return !holds(rule.consequence, by: inTurn, for: value, in: graph)
    }
  }

  private func innerItems(of outer: ItemPath) -> [ItemPath] {
    let inner = items.filter { $0.depth > outer.depth && $0.prefix(outer.depth) == outer }
    return inner.isEmpty ? [outer] : inner
  }

  private func holds(_ term: Expectations.Term, by facts: [Fact], for value: ItemPath, in graph: Graph) -> Bool {
    let own = facts.filter { !graph.areSiblings($0.value.items, value) }
    return own.isEmpty ? graph.holdsInitially(term) : own.contains(where: \.holds)
  }
}

/// An event that makes a term true or false.
struct TermChange: Sendable {
  let root: UInt64
  /// A position in `WorkLedger.works`; nil, like `step`, for the creation of a row.
  var work: Int?
  var step: StepID?
  let at: EventStep
}

extension TermValues: Fingerprintable {
  /// The order in which the facts arose matters only through `breach`.
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(implication)
    for facts in [conditions, consequences] { fingerprinter.feed(facts.reduce(0 as UInt64) { $0 &+ $1.fingerprint }) }
    fingerprinter.feed(items.reduce(0 as UInt64) { $0 &+ $1.fingerprint })
    fingerprinter.feed(breach.map { $0.change.work ?? -1 } ?? -2)
  }
}

extension TermValues.Fact: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(value.root)
    fingerprinter.feed(value.items)
    fingerprinter.feed(holds)
    fingerprinter.feed(isOfSharedValue)
    if isOfEarlierLife { fingerprinter.feed(true) }
    if isSettled { fingerprinter.feed(2 as UInt64) }
    compensations.feed(into: &fingerprinter)
  }
}

extension Graph {
  func holdsInitially(_ term: Expectations.Term) -> Bool {
    if case .row(let row, let states) = term { states.contains(rows[row].initial) } else { false }
  }
}
